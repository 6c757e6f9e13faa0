"""`test --update` changes only what differs, and leaves a lab that loads."""

import random
import re

import pytest

from .author import LAB, TASK, Author, block, lab

VARIABLES = "variables: { who: { pick: [north, south, west] } }\n"
SEVENTY_LINES = 'for (let i = 1; i <= 70; i++) print(i == 35 ? "total: 4" : "row " + i)'
PARAGRAPHS = [
    "One line,\nand another.\n\n",
    "Trailing spaces  \nand\ta tab. \n\n\n",
    "Caf\u00e9, cafe\u0301, 数据 and 🍃.\n\n",
    "stale\n\n",
    "````text\n```output\nstale\n```\n````\n\n",
]
# A command, its output before the update, and the new output unless the old one matches.
OUTPUTS = [
    ("6 * 7", "", "42\n"),
    ("6 * 7", "stale\n", "42\n"),
    ("6 * 7", "stale\n\nlines\n", "42\n"),
    ('print("a\\né\\nc")', "stale\n", "a\né\nc\n"),
    ("({ a: 1, b: 2 })", '{"b":2,  \n  "a": ...}\n', None),
]


def shown(command: str, *output: str) -> str:
    return block("shell", command) + block("output", *output)


def update(author: Author) -> None:
    """Allows a failed test or a refusal, because some results cannot be recorded."""
    result = author.program.run("test", LAB, "--update", "--seeds", 1)
    assert result.returncode in (0, 1, 2), result.stdout + result.stderr


def random_lab(rng: random.Random, endings: list[str]) -> tuple[str, str]:
    """A lab, and a pattern for its updated text, in which only the endings of new lines may vary."""
    parts = [(rng.choice(["", "\ufeff"]) + lab(""), None)]
    for command, old, new in rng.sample(OUTPUTS, len(OUTPUTS)):
        fence = rng.choice(["```", "````", "~~~"])
        above = rng.choice(PARAGRAPHS) + block("shell", command)
        parts += [(f"{above}{fence}output\n", None), (old, new), (f"{fence}\n\n", None)]
    parts.append((TASK + rng.choice(["", "No final newline."]), None))

    text = pattern = ""
    for old, new in parts:
        # Adjacent endings are alike, because CR and then LF would be a single one.
        written = re.sub(r"\n+", lambda run: rng.choice(endings) * len(run[0]), old)
        text += written
        pattern += re.escape(written) if new is None else new.replace("\n", f"(?:{'|'.join(endings)})")
    return text, pattern


@pytest.mark.parametrize("endings", [["\n"], ["\r\n"], ["\r"], ["\n", "\r\n", "\r"]], ids=["LF", "CRLF", "CR", "mixed"])
def test_every_byte_outside_stale_outputs_stays(author, rng, request, endings):
    for _ in range(50 if request.config.getoption("all") else 5):
        text, pattern = random_lab(rng, endings)
        author.save(text)
        update(author)
        assert re.fullmatch(pattern, author.read()), f"{text!r} became {author.read()!r}"


def test_lone_carriage_returns_above_a_stale_output(author):
    text = lab("One\rtwo\rthree\rfour.\n\n" + shown("6 * 7", "41") + "This paragraph stays.\n\n" + TASK)
    author.save(text)
    update(author)
    assert author.read() == text.replace("41", "42")


@pytest.mark.parametrize(("blocks", "documents"), [(1, 1500), (3, 500)], ids=["one block", "several blocks"])
def test_the_lab_still_loads_if_results_exceed_its_size_limit(author, blocks, documents):
    command = f'for (let i = 0; i < {documents}; i++) printjson({{ _id: i, note: "x".repeat(90) }})'
    author.save(lab(shown(command, "stale") * blocks + TASK))
    update(author)
    assert author.run("lint") == ""


@pytest.mark.parametrize("code", ["202E", "2028", "2066", "0085", "001B"])
def test_a_character_that_labs_forbid_becomes_a_wildcard(author, code):
    text = lab(shown(f'print("left\\u{code}right")', "stale") + TASK)
    author.save(text)
    author.run("test", LAB, "--update")
    assert author.read() == text.replace("stale", "left...right")


@pytest.mark.parametrize(
    ("command", "old", "new"),
    [
        pytest.param(SEVENTY_LINES, "...\ntotal: 3\n...", "...\ntotal: 4\n...", id="omitted lines"),
        pytest.param('print("took 12 ms\\ntotal: 4")', "took ... ms\ntotal: 3", "took ... ms\ntotal: 4", id="omitted word"),
        pytest.param('print("${who} has 4")', "${who} has 3", "${who} has 4", id="variable in the stale line"),
        pytest.param('print("${who}\\ntotal: 4")', "${who}\ntotal: 3", "${who}\ntotal: 4", id="variable in another line"),
    ],
)
def test_the_authors_patterns_stay(author, command, old, new):
    author.save(lab(shown(command, old) + TASK, VARIABLES))
    author.run("test", LAB, "--update")
    assert author.read() == lab(shown(command, new) + TASK, VARIABLES)


def test_an_empty_result_does_not_become_a_pattern_that_matches_everything(author):
    command = "db.prices.find().forEach(printjson)"
    author.save(lab(shown(command, "stale") + TASK))
    update(author)
    assert author.run("lint") == ""
    author.save(author.read().replace(command, "6 * 7"))
    assert "The output differs" in author.run("test", LAB, status=1)
