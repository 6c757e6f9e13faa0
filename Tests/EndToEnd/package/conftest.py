import os
from pathlib import Path

import pytest
from support.paths import ROOT
from support.tools import require

from .chroot import Chroot, require_mount_namespaces
from .image import Image
from .root import Root
from .using import SCRIPTS, output


def build(script, program_path, folder):
    # Compressing would take most of the tests' time.
    environment = os.environ | {"DPKG_DEB_COMPRESSOR_TYPE": "none", "GZIP_LEVEL": "1"}
    return Path(output(SCRIPTS / script, program_path, folder, env=environment).strip())


@pytest.fixture(scope="session")
def package(program_path, tmp_path_factory):
    require("dpkg-shlibdeps")
    return build("debian", program_path, tmp_path_factory.mktemp("package"))


@pytest.fixture(scope="session")
def archive(program_path, tmp_path_factory):
    require("patchelf")
    return build("archive", program_path, tmp_path_factory.mktemp("archive"))


@pytest.fixture(scope="session")
def installed(package, tmp_path_factory):
    """An empty root with the package and the libraries that it depends on."""
    return Root.with_package(tmp_path_factory.mktemp("installed") / "root", package)


@pytest.fixture
def clone(tmp_path):
    """The last commit, without tags."""
    output("git", "clone", "--depth=1", "--no-tags", ROOT.as_uri(), tmp_path / "clone")
    return tmp_path / "clone"


@pytest.fixture
def built_clone(clone, program_path):
    """Its build folder links to the program under test."""
    (clone / ".build").mkdir()
    (clone / ".build/release").symlink_to(program_path.parent)
    (clone / ".build/checkouts").symlink_to(program_path.parents[1] / "checkouts")
    return clone


@pytest.fixture(scope="session")
def copy_minimal_debian(tmp_path_factory):
    """Downloads a minimal Debian 12 from the mirror that apt uses here. Returns a function that copies it."""
    require_mount_namespaces()
    if os.geteuid() != 0:
        pytest.skip("debootstrap needs root")
    original = tmp_path_factory.mktemp("debootstrap") / "root"
    sites = output("apt-get", "indextargets", "--format", "$(REPO_URI)", "Origin: Debian", "Codename: bookworm")
    output(require("debootstrap"), "--variant=minbase", "bookworm", original, *sites.split()[:1])

    def copy():
        path = tmp_path_factory.mktemp("debian") / "root"
        output("cp", "--archive", original, path)
        return Chroot(path)

    return copy


@pytest.fixture(scope="session")
def image(copy_minimal_debian, package):
    return Image(copy_minimal_debian(), package)
