"""The manual's links and paths exist, and its list of labs matches the program's."""

import re
from collections import Counter
from urllib.parse import unquote

import pytest
from support.paths import ROOT

pytestmark = pytest.mark.quick

PATTERNS = ["README.md", ".github/*.md", "Docs/**/*.md", "Tests/EndToEnd/**/README.md"]
PAGES = [page for pattern in PATTERNS for page in sorted(ROOT.glob(pattern))]
every_page = pytest.mark.parametrize("page", PAGES, ids=lambda page: str(page.relative_to(ROOT)))


def prose(page):
    """The text without code blocks."""
    return re.sub(r"(?ms)^ *(`{3,}|~{3,})[^`\n]*\n.*?^ *\1 *$", "", page.read_text())


def links(page):
    """The files that a page links to or shows, each with its anchor."""
    text = re.sub(r"(`+)(?!`).+?(?<!`)\1(?!`)", "", prose(page))
    for target in re.findall(r"\]\(([^)\s]+)\)", text):
        if not re.match(r"https?:|mailto:", target):
            path, _, anchor = unquote(target).partition("#")
            yield (page.parent / path).resolve() if path else page, anchor


def anchors(page):
    """The anchors that GitHub derives from the headings."""
    headings = re.findall(r"(?m)^#+ (.+)", prose(page))
    names = Counter(re.sub(r"[^\w\- ]", "", heading.lower()).replace(" ", "-") for heading in headings)
    return {f"{name}-{number}" if number else name for name, count in names.items() for number in range(count)}


@every_page
def test_links(page):
    broken = [
        f"{file}#{anchor}" for file, anchor in links(page)
        if not file.exists() or anchor and anchor not in anchors(file)]
    assert broken == []


@every_page
def test_source_paths(page):
    paths = re.findall(r"`((?:Sources|Tests|\.ci)/[\w/.+-]+)`", page.read_text())
    assert [path for path in paths if "VERSION" not in path and not (ROOT / path).exists()] == []


def test_index_lists_every_page():
    index = ROOT / "Docs/README.md"
    listed = {file for page in (index, ROOT / "Docs/reference/Shell.md") for file, _ in links(page)}
    assert {file for file, _ in links(index)} >= set(ROOT.glob("Docs/*/[A-Z]*.md"))
    assert listed >= set(ROOT.glob("Docs/**/*.md")) - {index}


def test_every_image_is_shown():
    assert {file for page in PAGES for file, _ in links(page)} >= set(ROOT.glob("Docs/images/*"))


def test_list_of_labs(program):
    labs = {lab["id"]: lab["minutes"] for lab in program.json("list")}
    page = (ROOT / "Docs/learn/Labs.md").read_text()
    assert {(lab, int(minutes)) for lab, minutes in re.findall(r"(?m)^\| `(\S+)` \| (\d+) \|", page)} == labs.items()
    for text in (page, (ROOT / "README.md").read_text()):
        assert re.search(r"(\d+) labs", text)[1] == str(len(labs))


def test_labs_in_the_plan_for_a_term(program):
    minutes = {lab["id"]: lab["minutes"] for lab in program.json("list")}
    page = (ROOT / "Docs/teach/Planning.md").read_text()
    longest = max(minutes[lab] for lab in re.findall(r"`([\w-]+/[\w-]+)`", page))
    assert longest <= int(re.search(r"more than (\d+) minutes", page)[1])
