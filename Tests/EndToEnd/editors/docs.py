"""Reads the fenced blocks of Markdown files."""

import re

from support.paths import ROOT

PAGE = "Docs/write/Editors.md"


def blocks(markdown: str) -> list[tuple[str, str]]:
    """The first word and the content of each fenced block that is not indented."""
    found = re.finditer(r"^(`{3,}|~{3,}) *(\S*).*\n((?:.*\n)*?)\1$", markdown, re.MULTILINE)
    return [(block[2], block[3]) for block in found]


def example(language: str, containing: str) -> str:
    """The only block of the page about editors that has this language and contains this text."""
    page = (ROOT / PAGE).read_text()
    found = [content for word, content in blocks(page) if word == language and containing in content]
    assert len(found) == 1, f"{PAGE} has {len(found)} {language} blocks with {containing}"
    return found[0]
