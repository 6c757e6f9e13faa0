"""Runs programs in a chroot."""

import os
from pathlib import Path

import pytest

from .using import output, run

# The mounts exist only in the command's own namespace.
UNSHARE = ["unshare", "--mount", *([] if os.geteuid() == 0 else ["--map-root-user"])]
MOUNTS = 'mount --rbind /proc "$0/proc" && mount --rbind /dev "$0/dev"'
PATH = "/usr/local/bin:/usr/bin:/usr/sbin:/bin:/sbin"


def require_mount_namespaces() -> None:
    if run(*UNSHARE, "true").returncode != 0:
        pytest.skip("this system does not allow mount namespaces")


class Chroot:
    def __init__(self, path: Path):
        self.path, self.user, self.folder = path, "0", "/home"
        self.environment = {"HOME": "/home", "PATH": PATH, "LC_ALL": "C.UTF-8"}
        # Folders of this machine that are mounted read-only, by their path in the chroot.
        self.shared: dict[str, Path] = {}
        for name in ["proc", "dev", "tmp", "home"]:
            (path / name).mkdir(exist_ok=True)

    def command(self, *words: str, writable: list[str] | None = None, **variables: str) -> list[str]:
        """With `writable`, all other folders are read-only."""
        mounts = [MOUNTS]
        mounts += [f'mount --bind -o ro "{source}" "$0{target}"' for target, source in self.shared.items()]
        if writable is not None:
            mounts += [f'mount --bind "$0{folder}" "$0{folder}"' for folder in writable]
            mounts += ['mount --rbind "$0" "$0"', 'mount -o remount,bind,ro "$0"']
        environment = [f"{name}={value}" for name, value in (self.environment | variables).items()]
        user = [] if self.user == "0" else [f"--setuid={self.user}", f"--setgid={self.user}"]
        enter = ["env", "-i", *environment, "unshare", f"--root={self.path}", f"--wd={self.folder}", *user]
        return [*UNSHARE, "sh", "-c", " && ".join([*mounts, 'exec "$@"']), str(self.path), *enter, *words]

    def run(self, *words: str, input: str = "") -> str:
        return output(*self.command(*words), input=input)
