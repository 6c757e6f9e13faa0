"""Reads the lists in known-failures.json: patterns of test names by reason, in which `*` stands for any text."""

import fnmatch


def reason_for(name: str, listed: dict[str, list[str]]) -> str | None:
    for reason, patterns in listed.items():
        if any(fnmatch.fnmatchcase(name, pattern) for pattern in patterns):
            return reason
    return None
