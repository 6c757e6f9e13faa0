"""A root file system that contains only a package and its dependencies."""

import os
import re
import shutil
from pathlib import Path
from typing import Self

from .using import output, run


def installed(package: str, field: str) -> str:
    """A field of an installed package, or an empty string if it is not installed."""
    return run("dpkg-query", "-W", "-f", f"${{{field}}}", package).stdout


def with_dependencies(relations: str) -> list[str]:
    """The installed packages that `relations`, such as `libc6 (>= 2.35), libedit2`, requires, transitively."""
    found: set[str] = set()
    waiting = [relations]
    while waiting:
        for relation in filter(None, waiting.pop().split(",")):
            names = [re.split(r"[ (:]", choice.strip())[0] for choice in relation.split("|")]
            name = next((name for name in names if installed(name, "db:Status-Status") == "installed"), None)
            if name and name not in found:
                found.add(name)
                waiting.append(installed(name, "Depends"))
    return sorted(found)


class Root:
    def __init__(self, path: Path, relations: str):
        """Holds the libraries of the packages that `relations` requires, if they are installed here."""
        self.path = path
        for name in ["home", "var/lib/dpkg/info", "var/lib/dpkg/updates"]:
            (path / name).mkdir(parents=True)
        for name in ["lib", "lib64", "bin", "sbin"]:
            (path / "usr" / name).mkdir(parents=True)
            (path / name).symlink_to(f"usr/{name}")

        names = with_dependencies(relations)
        (path / "var/lib/dpkg/status").write_text(output("dpkg-query", "-s", *names))
        for file in output("dpkg-query", "-L", *names).splitlines():
            if re.search(r"/lib.*\.so[.0-9]*$", file) and os.path.isfile(file):
                target = path / file.lstrip("/")
                target.parent.mkdir(parents=True, exist_ok=True)
                shutil.copy(file, target)

    @classmethod
    def with_package(cls, path: Path, package: Path) -> Self:
        root = cls(path, output("dpkg-deb", "--field", package, "Depends"))
        root.dpkg("--install", package)
        return root

    def dpkg(self, *arguments: object) -> None:
        """dpkg refuses a package whose dependencies the root does not have."""
        # dpkg looks for ldconfig and start-stop-daemon, which are only on root's PATH. The package uses neither.
        output("dpkg", f"--root={self.path}", "--force-not-root,bad-path,script-chrootless", *arguments)

    def run(self, *command: str, input: str = "") -> str:
        """Runs a program from the root in its /home, with the root's libraries, and returns the output."""
        program = self.path / "usr/bin" / command[0]
        folders = {str(file.parent) for file in self.path.glob("usr/lib/**/*.so*")}
        environment = {"HOME": str(self.path / "home"), "LC_ALL": "C.UTF-8", "LD_LIBRARY_PATH": ":".join(folders)}
        for library, file in re.findall(r"(\S+) => (.*?)(?: \(|$)", output("ldd", program, env=environment), re.M):
            assert file.startswith(str(self.path)), f"no dependency of the package provides {library}"
        return output(program, *command[1:], env=environment, input=input, cwd=self.path / "home")
