"""`shardlab docs` and the server's /docs."""

import html
import re
import subprocess
from functools import cache
from urllib.parse import quote, unquote, urldefrag, urljoin
from urllib.request import urlopen

import pytest
from support.paths import ROOT
from support.program import Program, free_port
from support.server import Server
from support.terminal import Terminal

PAGES = {str(page.relative_to(ROOT / "Docs").with_suffix("")) for page in ROOT.glob("Docs/*/*.md")} | {"Changelog"}


@pytest.fixture(scope="module")
def manual(program_path, tmp_path_factory):
    """The manual's URL on a class server with a path prefix."""
    program = Program(program_path, tmp_path_factory.mktemp("manual"))
    port = free_port()
    url = f"http://127.0.0.1:{port}/class/"
    with Server(program, "serve", "--data-dir", "data", "--workers", 1, "--public-url", url, port=port):
        yield url + "docs"


@cache
def get(url):
    with urlopen(url, timeout=60) as response:
        return response.read().decode(errors="replace")


def test_every_link_and_image_resolves(manual):
    for url in [manual, *(f"{manual}/{page}" for page in sorted(PAGES))]:
        assert "image-missing" not in get(url) and "&lt;!--" not in re.sub(r"(?s)<code>.*?</code>", "", get(url)), url
        for link in set(re.findall(r' (?:href|src|action)="([/#][^"]*)"', get(url))):
            assert link.startswith(("#", "/class/")), f"{url} links to {link}"
            target, anchor = urldefrag(urljoin(url, html.unescape(link)))
            page = get(target)
            assert not anchor or f'id="{unquote(anchor)}"' in page, f"{url} links to {link}"


def test_staff_pages_link_to_existing_sections(manual):
    source = (ROOT / "Sources/Apps/LabServer/Staff/Class/ClassFrame.swift").read_text()
    links = re.findall(r'"(teach/\w+)#?([\w-]*)"', source)
    assert links
    for page, anchor in links:
        assert f'id="{anchor or "content"}"' in get(f"{manual}/{page}")


@pytest.mark.parametrize("question, section", [
    ("late credit", "teach/Assignments#rules"),
    ("logs in json", "operate/Monitoring#logs"),
    ("chunk meaning", "learn/Terms#chunk"),
    ("sign up", "teach/Classes#invite-learners"),
    ("backup", "operate/Stores"),
    ("rules of an exam", "teach/Exams"),
    ("How do I give extra time?", "teach/Assignments#dates-and-extra-time"),
    ("export grades to Canvas", "teach/Grades#canvas-and-moodle"),
    ("delete a learner", "teach/Privacy#deletion"),
    ("windows", "operate/Installing#macos-and-windows"),
    ("pytest fixture", "connect/Drivers"),
    ("nginx https", "operate/Deployment"),
    ("file-encoding", "reference/Lint#rules"),
    ("a student forgot their password", "teach/Classes"),
    ("extend the deadline for one student", "teach/Assignments#dates-and-extra-time"),
    ("export marks to Excel", "teach/Grades"),
    ("plagiarism", "teach/Verifying#signs-of-copying"),
    ("what is a chunk", "learn/Terms#chunk"),
    ("connect with pymongo", "connect/Drivers#connect-your-application"),
    ("I'm stuck, can I get a hint?", "learn/Labs#hints-and-solutions"),
    ("add a multiple choice question", "reference/LabFormat#quizzes"),
    ("what does p99 mean", "learn/Terms#p99-latency"),
    ("I can't log in", "teach/Classes#sign-in-and-lost-links"),
    ("debugging my lab", "reference/Lint#debug-a-failing-test"),
    ("how is the score calculated", "teach/Grades#how-a-grade-is-calculated"),
    ("change the port", "operate/Deployment#change-the-port"),
])
def test_search_finds_the_section(manual, question, section):
    hits = re.findall(r'<h2><a href="/class/docs/([^"]+)"', get(f"{manual}?q={quote(question)}"))
    assert any(hit.startswith(section) for hit in hits[:3]), hits


@pytest.mark.parametrize("words, section", [
    ("insertMany", "shell/collection#insertmany"),
    ("db.orders.find({ qty: 1 })", "shell/collection#find"),
    ("db.stats()", "shell/database#stats"),
    ("traffic.start", "shell/traffic#start"),
    ("Math.max", "shell/language#mathmax"),
])
def test_a_method_is_found_first(program, words, section):
    assert re.search(r"shardlab docs (\S+)", program.output("docs", words))[1] == section


def test_old_names_of_the_shell_reference_lead_to_its_pages(program):
    assert "shardlab docs shell/traffic" in " ".join(program.output("docs", "reference/Shell#traffic").split())
    assert program.output("docs", "shell/traffic#start").startswith("start\n")
    assert program.output("docs", "metrics") == program.output("docs", "reference/Metrics")


def test_a_search_text_stays_text(manual, program):
    page = get(manual + "?q=" + quote('"><img src=x>'))
    assert "<img src=x" not in page and "&lt;img src=x&gt;" in page
    result = program.run("docs", "\x1b[99Jqqqq")
    assert result.returncode == 2 and "Nothing in the manual" in result.stderr and "\x1b" not in result.stderr


def test_the_command_lists_shows_and_searches(program):
    assert set(re.findall(r"(?m)^  (\S+)", program.output("docs"))) == {
        page for page in PAGES if not page.startswith("shell/")}
    assert program.output("docs", "lab", "format") == program.output("docs", "reference/LabFormat")
    room = program.output("docs", "exams#run-the-room")
    assert room.startswith("Run the room\n") and "What an exam proves" not in room
    assert "shardlab docs teach/Exams" in program.output("docs", "start code")


def test_a_reader_may_stop_early(program_path):
    line = '"$0" docs reference/Shell | head -1'
    result = subprocess.run(["bash", "-o", "pipefail", "-c", line, program_path], capture_output=True, check=False)
    assert (result.returncode, result.stderr) == (0, b"")


def test_a_terminal_gets_a_pager(program):
    with Terminal.running(program, "docs", "teach/Grades", PAGER="sed s/^/paged:/") as terminal:
        terminal.read_until("paged:")


def test_help_and_the_template_name_existing_pages(program):
    commands = set(re.findall(r"(?m)^  ([a-z]+)  ", program.output("--help"))) - {"docs", "version"}
    assert "verify" in commands
    for command in sorted(commands):
        assert program.output(command, "--help").split()[-1] in PAGES, command
    program.output("new", "mine/first")
    named = set(re.findall(r"shardlab docs ([\w/]+)", (program.folder / "labs/mine/first.md").read_text()))
    assert named and named <= PAGES


def test_lint_names_the_rule_at_a_terminal(program):
    (program.folder / "empty.md").write_text("")
    with Terminal.running(program, "lint", "empty.md") as terminal:
        terminal.read_until("shardlab docs front-matter")
