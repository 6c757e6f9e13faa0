"""A value at a limit is accepted. One beyond it is refused with the limit, and changes nothing."""

import html
import re
from urllib.parse import quote

import pytest
from support.learners import LAB, LAB_PATH, Learner
from support.visitor import Visitor

from .expensive import instructor, marks


@pytest.fixture
def server(serve):
    with serve("--workers", 1) as server:
        yield server


def accented(size):
    """A text of `size` bytes with far fewer characters."""
    return ("q" + "\u0316" * 12) * (size // 25) + "q" * (size % 25)


def contents(sql):
    tables = sql(
        "SELECT name FROM sqlite_master WHERE type = 'table' AND name NOT IN ('rate_limit', 'lease')"
    )
    return {name: sql(f"SELECT * FROM {name}") for [name] in tables}


def text_fields(visitor, page):
    """Yields the target, the other values and the name of each field in the page's forms."""
    for tag, form in re.findall(
        r"(<form[^>]*>)(.*?)</form>", visitor.get(page), re.DOTALL
    ):
        if 'method="post"' in tag and "multipart" not in tag:
            target = html.unescape((re.findall(r'action="([^"#]+)', tag) or [page])[0])
            values = {
                name: html.unescape(value)
                for name, value in re.findall(r'name="([^"]+)" value="([^"]*)"', form)
            }
            typed = r'<(?:input|textarea)(?![^>]*type="(?:hidden|checkbox|radio))[^>]* name="([^"]+)'
            yield from ((target, values, name) for name in re.findall(typed, form))


@pytest.mark.slow
def test_every_field_refuses_long_runs_of_marks(server, sql, sample):
    learner, staff = Learner("Ada").enter(server), instructor(server)
    learner.type("1")
    [[person]] = sql("SELECT person FROM learner WHERE name = 'Ada'")
    parts = [
        "people",
        f"people/{person}",
        f"people/{person}/grades/{LAB}",
        "settings",
        f"labs/{LAB}",
        "extensions",
    ]
    pages = [
        (Visitor(server.port), "/"),
        (learner, "/account"),
        (learner, LAB_PATH),
        (staff, "/classes"),
        (staff, "/platforms"),
        *((staff, f"/classes/1/{part}") for part in parts),
    ]
    fields = [
        (visitor, *field)
        for visitor, page in pages
        for field in text_fields(visitor, page)
    ]
    assert len(fields) > 20
    before = contents(sql)
    for count in sample([31, 3_000], [31, 3_000, 30_000]):
        for visitor, target, values, name in fields:
            assert (
                "30 combining marks"
                in visitor.post(target, values | {name: marks(count)}, 400).text
            ), (target, name)
    for path in [
        "/join/",
        "/join?code=",
        f"{LAB_PATH}?course=",
        f"{LAB_PATH}/complete?line=",
        "/classes/1/people?q=",
    ]:
        assert (
            "30 combining marks"
            in staff.request("GET", path + quote(marks(3_000)), status=400).text
        )
    assert contents(sql) == before


@pytest.mark.slow
def test_texts_at_and_beyond_their_limits(server, sql):
    learner, staff = Learner("Ada").enter(server), instructor(server)
    learner.page()
    [[person]] = sql("SELECT person FROM learner WHERE name = 'Ada'")

    def form(visitor, path, field, **others):
        return lambda text: visitor.post(path, others | {field: text}, None)

    def join(name):
        return Visitor(server.port).post("/name", {"name": name}, None)

    def name(initial):
        return lambda size: initial + accented(size - 1)

    for send, text, limit, words in [
        (join, marks, 30, "30 combining marks"),
        (join, lambda count: "\u738b" * count, 100, "100 characters"),
        (join, name("A"), 1_000, "1000 bytes"),
        (
            form(learner, "/account", "name", do="rename"),
            name("B"),
            1_000,
            "1000 bytes",
        ),
        (
            form(staff, f"/classes/1/people/{person}", "name", do="rename"),
            name("C"),
            1_000,
            "1000 bytes",
        ),
        (form(staff, "/classes", "name", do="create"), name("D"), 1_000, "1000 bytes"),
        (
            form(learner, LAB_PATH, "line", do="line", n=0),
            lambda size: "//" + accented(size - 2),
            65_536,
            "64 KiB",
        ),
        (
            form(learner, f"{LAB_PATH}/help", "text", do="ask"),
            lambda size: accented(3_000)[:size],
            1_000,
            "1000 char",
        ),
        (
            lambda text: learner.request("GET", f"{LAB_PATH}?course={quote(text)}"),
            accented,
            800,
            "800 bytes",
        ),
    ]:
        before = contents(sql)
        refused = send(text(limit + 1))
        assert refused.status in (400, 413), words
        assert words in refused.text, refused.message
        assert contents(sql) == before
        accepted = send(text(limit))
        assert accepted.status in (200, 303), accepted.message


@pytest.mark.parametrize(("query", "limit"), [("?seed=1", 500), ("", 100)])
def test_attempts_are_limited(server, sql, query, limit):
    learner = Learner("Ada").enter(server)
    learner.path += query
    learner.type("1")
    same = "learner, course, lab, mode, practice, number, options, behaviour, logic, text, began"
    sql(f"""WITH RECURSIVE copy(n) AS (SELECT 1 UNION SELECT n + 1 FROM copy WHERE n < {limit - 2})
        INSERT INTO attempt (id, seed, {same}) SELECT n, printf('%016x', n + 9), {same} FROM copy, attempt""")
    learner.post(learner.path, {"do": "again"})
    assert f"limit of {limit}" in learner.post(learner.path, {"do": "again"}, 409).text
    assert sql("SELECT COUNT(*) FROM attempt") == [(limit,)]
    learner.page()
    learner.get(LAB_PATH if query else f"{LAB_PATH}?seed=1")


@pytest.mark.slow
@pytest.mark.parametrize(
    ("place", "table", "lines", "mib"),
    [("lab", "attempt", "line", 256), ("sandbox", "scratch", "scratch_line", 128)],
)
def test_stored_bytes_are_limited(server, sql, place, table, lines, mib):
    learner = Learner("Ada", place).enter(server)
    learner.type("1")
    assert sql(f"SELECT line_bytes FROM {table}") == sql(
        f"SELECT length(json) FROM {lines}"
    )
    sql(f"UPDATE {table} SET line_bytes = ?", (mib << 20) - 1_000)
    assert f"{mib} MiB" in learner.press("line", 409, line="//" + "x" * 1_000).message
    assert learner.evaluate("2") == "2"
    Learner("Bob", place).enter(server).type("//" + "x" * 1_000)


def test_long_name_of_an_earlier_release(server, sql, program, data, postgres, rng):
    """Its owner can still work, and a copy that it prevents names them."""
    learner = Learner("Ada").enter(server)
    name = "a" + "".join(chr(rng.randrange(0x300, 0x340)) for _ in range(3_000))
    [[person]] = sql(
        "UPDATE learner SET id = ?1, name = ?1 WHERE id = 'Ada' RETURNING person", name
    )
    learner.insert()
    assert (
        len(
            learner.request("GET", f"{LAB_PATH}/submission", status=200).headers[
                "Content-Disposition"
            ]
        )
        < 2_000
    )
    store = postgres.new_database()
    owner = f"id:{person}"
    refusal = program.run("store", "copy", data, store).stderr
    assert owner in refusal, refusal
    program.output("learners", "delete", owner, "--data-dir", data)
    program.output("store", "copy", data, store)


def test_wrong_codes_without_a_cookie_do_not_lock_out_a_browser(server, sql):
    [[code]] = sql("SELECT code FROM class")
    assert any(
        Visitor(server.port).request("GET", "/join/000000").status == 429
        for _ in range(500)
    )
    # The allowance must not refill during the next request.
    sql("UPDATE rate_limit SET expires_ms = expires_ms + 30000")
    Visitor(server.port).request("GET", f"/join/{code}", status=429)
    browser = Visitor(server.port, {"Accept": "text/html"})
    browser.get(browser.request("GET", f"/join/{code}", status=307).headers["Location"])


@pytest.mark.slow
def test_equivalent_keys_are_different_fields(server):
    learner = Learner("Ada").enter(server)
    for count in [0, 20]:
        others = "".join(f"k{number}: 0, " for number in range(count))
        assert learner.evaluate(
            rf'Object.keys({{ {others}"\u00e9": 1, "e\u0301": 2 }}).length'
        ) == str(count + 2)
