"""Python packages of the browser tests, in a folder of their own that is kept between runs."""

import os
import subprocess
import sys
import venv
from pathlib import Path

PACKAGES = ["playwright==1.66.1", "axe-playwright-python==0.1.8", "pillow==13.0.0", "pymongo==4.20.3"]


def enter(folder: Path, packages: list[str] = PACKAGES):
    """Runs this program again with the packages, unless it has them already."""
    if Path(sys.prefix).resolve() == folder.resolve():
        return
    python, installed = folder / "bin/python", folder / "installed"
    if not installed.exists() or installed.read_text().split() != packages:
        venv.create(folder, clear=True, with_pip=True)
        subprocess.run([python, "-m", "pip", "install", "--quiet", "--disable-pip-version-check", *packages], check=True)
        installed.write_text("\n".join(packages))
    sys.stdout.flush()
    os.execv(python, [str(python), *sys.argv])
