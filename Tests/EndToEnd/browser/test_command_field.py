"""The command field: completion, history, drafts and editing."""

import pytest
from support.first_lab import PATH

from .sites import site_with_released_lab

OPEN_MARKS = {
    "f([1, 2], {": "{",
    "f('(', \"\\\"[\")": None,
    "f() // (": None,
    "f(/* ) */": "(",
    "/* a": "/*",
    "`a ${f({ b: `}` })} (": "`",
    "`a ${": "{",
    "`\\`(`": None,
    "/[(/]\\(/.test(s)": None,
    "if (a) /[{]/.test(s)": None,
    "f((a) / 2, b++ / 3, `c` / 4, [": "[",
    "f(() => { return /\\)/": "{",
    "f('unterminated": None,
    "f([)": None,
    ":fill 1 {": None,
}

learner_site = site_with_released_lab()


def test_typing(learner):
    """A learner can complete a name, recall a command, and see where an error is."""
    person = learner()
    person.open(PATH)
    keyboard, field = person.page.keyboard, person.field("Command")
    keyboard.press("/")
    keyboard.type("sh.getBalancerS")
    person.page.get_by_role("option", name="getBalancerState", selected=True).wait_for()
    keyboard.press("Tab")
    assert field.input_value().startswith("sh.getBalancerState"), f"Tab gives {field.input_value()}."

    field.fill("1 +")
    keyboard.press("Shift+Enter")
    keyboard.type("(41)")
    keyboard.press("Enter")
    person.wait()
    assert person.answers[-1].split()[-1] == "42", f"A two-line command gives {person.answers[-1]}."
    keyboard.press("ArrowUp")
    assert field.input_value() == "1 +\n(41)", "Arrow up does not recall the last command."

    person.press("Run line 3")
    field.fill("")
    keyboard.press("ArrowUp")
    assert field.input_value() == 'wait("15m")', "Arrow up does not recall a line that was run with its button."

    person.type("1 + missing")
    lines = person.answers[-1].splitlines()
    mark = next(index for index, line in enumerate(lines) if "^" in line)
    assert lines[mark].index("^") == lines[mark - 1].index("missing"), f"The mark is not at the error: {lines}"


@pytest.mark.slow
def test_open_brackets(learner):
    """A learner can write a function over several lines, also in a browser without field-sizing, and always run it."""
    person = learner(width=1366, height=650)
    person.context.add_init_script("CSS.supports = () => false")
    person.open(PATH)
    keyboard, field = person.page.keyboard, person.field("Command")
    field.evaluate("field => field.style.fieldSizing = 'fixed'")
    field.focus()
    keyboard.type("[1, 2].map(n => {\nconst m = n\nreturn m * 21\n")
    assert not person.answers, f"An unfinished line has run: {person.answers}"
    assert field.evaluate("field => field.scrollHeight <= field.clientHeight + 1"), "The field hides some lines."
    assert person.sees(field) and person.sees(person.button("Run")), "The field has grown out of the window."
    keyboard.type("})\n")
    person.wait()
    assert person.answers[-1].endswith("[ 21, 42 ]") and field.get_attribute("rows") == "1"

    field.fill("print(")
    keyboard.press("Control+Enter")
    person.wait()
    assert len(person.answers) == 2, "Ctrl+Enter does not run an unfinished line."

    marks = person.page.evaluate(
        """async (texts) => {
            const { openMark } = await import(new URL('open-input.js', document.querySelector('script[src]').src))
            return Object.fromEntries(texts.map((text) => [text, openMark(text) ?? null]))
        }""",
        list(OPEN_MARKS),
    )
    assert marks == OPEN_MARKS


@pytest.mark.slow
def test_stray_letters(learner):
    """A learner can type outside the command field without losing points or leaving the step."""
    person = learner()
    person.open(PATH)
    keyboard, field = person.page.keyboard, person.field("Command")
    keyboard.type("sh.shardCollection(")
    person.wait()
    assert not person.answers, f"Stray letters pressed buttons: {person.answers}"
    assert field.input_value() == "sh.shardCollection(", f"The field received {field.input_value()!r}."

    person.type(":solution run")
    person.press("Check")
    keyboard.type("db.test_coll.find()")
    person.wait()
    assert person.page.get_by_role("heading", name="Step 1 of").count() == 1, "A stray letter left the step."
    keyboard.press("Alt+n")
    person.wait()
    assert person.page.get_by_role("heading", name="Step 2").count() == 1, "Alt+N does not press Next."


@pytest.mark.slow
def test_typing_ahead(learner):
    """A learner can keep typing while a command runs."""
    person = learner()
    person.open(PATH)
    keyboard, field = person.page.keyboard, person.field("Command")
    with person.slow_network():
        field.fill("1+1")
        keyboard.press("Enter")
        keyboard.type("2+2")
        keyboard.press("Enter")
        keyboard.type("db.a.countDocuments()")
    assert field.input_value() == "db.a.countDocuments()", f"The field holds {field.input_value()!r}."
    outputs = [answer.split() for answer in person.answers]
    assert outputs == [["1+1", "2"], ["2+2", "4"]], f"An input was dropped or changed: {outputs}"


@pytest.mark.slow
def test_drafts(learner):
    """A learner can return to an unfinished command after history navigation, a link, a reload or a failed request."""
    person = learner()
    person.open(PATH)
    keyboard, field = person.page.keyboard, person.field("Command")
    person.type("1 + 1")
    field.fill("40 + (2)")

    def assert_draft(after: str):
        person.wait()
        assert field.input_value() == "40 + (2)", f"After {after} the field holds {field.input_value()!r}."

    keyboard.press("ArrowUp")
    keyboard.press("ArrowDown")
    assert_draft("arrow up and down")
    person.page.get_by_role("link", name="Step 1").click()
    assert_draft("a link")
    person.page.route(f"**{PATH}", lambda route: route.fulfill(status=502, body="Bad Gateway"), times=1)
    person.press("Run")
    assert_draft("a 502 response")
    person.page.reload()
    assert_draft("a reload")
    person.press("Run")
    person.page.reload()
    assert field.input_value() == "", "A command that ran comes back after a reload."


@pytest.mark.slow
def test_input_method(learner):
    """A learner can compose text with an input method."""
    person = learner()
    person.open(PATH)
    field = person.field("Command")
    person.type("1 + 1")
    field.fill("'に")
    field.dispatch_event("keydown", {"key": "ArrowUp", "isComposing": True})
    assert field.input_value() == "'に", "Arrow up during a composition replaces the text."
    field.dispatch_event("keydown", {"key": "Enter", "keyCode": 229})
    person.wait()
    assert len(person.answers) == 1, "The Enter that confirms a composition runs the command."


@pytest.mark.slow
def test_silent_commands(learner):
    """A learner can see commands that have no output in the shell."""
    person = learner()
    person.open(PATH)
    person.type("const total = 41")
    person.page.reload()
    assert [answer.strip() for answer in person.answers] == ["const total = 41"], f"The shell shows {person.answers}."


@pytest.mark.slow
def test_spaces(learner):
    """A learner can get suggestions for a line with spaces, which are sent as %20."""
    person = learner()
    person.open(PATH)
    with person.page.expect_request("**/complete?*") as asked:
        person.field("Command").fill("1 + sh.getBalancerS")
    assert asked.value.url.endswith("line=1%20%2B%20sh.getBalancerS"), f"The script requests {asked.value.url}."
    person.page.get_by_role("option", name="getBalancerState").wait_for()


@pytest.mark.slow
def test_editing(learner):
    """A learner can edit a shown line in the command field, with or without JavaScript."""
    for has_scripts in (True, False):
        person = learner(java_script_enabled=has_scripts)
        person.open(PATH)
        person.page.get_by_role("link", name="Edit line 3").click()
        person.wait()
        assert person.page.locator("#command:focus").input_value() == 'wait("15m")', "Edit does not fill the field."
        assert not person.answers, "Edit runs the line."


@pytest.mark.slow
def test_folding(learner):
    """A learner can unfold a long reply, which stays open after the next command."""
    person = learner()
    person.open(PATH)
    person.type("sh.status()")
    assert "clusterId" not in person.answers[0], "A long reply is not folded."
    person.page.get_by_role("log").get_by_text("Whole reply").click()
    person.type("1 + 1")
    assert "clusterId" in person.answers[0], "The unfolded value is gone after the next command."


@pytest.mark.slow
def test_a_sharded_plan_shows_its_scan(learner):
    """The page shows the stages and the index that mongosh's depth hides, and `print` still hides them."""
    person = learner()
    person.open("/sandbox")
    person.type('sh.shardCollection("test.plans", { k: 1 })')
    plan = 'db.getSiblingDB("test").plans.find({ k: { $gt: 1 } }).sort({ n: 1 }).explain("executionStats")'
    person.type(plan)
    assert all(word in person.answers[-1] for word in ("SORT", "IXSCAN", "k_1")), person.answers[-1]
    person.type(f"print({plan})")
    assert "IXSCAN" not in person.answers[-1]


@pytest.mark.slow
def test_command_lines(learner):
    """Enter waits for the end of a loop or a here-document, and each input is logged with its prompt."""
    person = learner()
    person.open("/sandbox?start=hosts")
    keyboard, field = person.page.keyboard, person.field("Command")
    field.fill("ssh db-1 mongod --repl")
    person.page.get_by_role("option", name="replSet").click()
    assert field.input_value() == "ssh db-1 mongod --replSet"
    field.fill("")
    inputs = [
        ("$", "ssh db-1"),
        ("db-1$", "for d in a b; do\nmkdir $d\ndone"),
        ("db-1$", "cat > f <<EOF\nit's (\nEOF"),
        ("db-1$", "rm -rf a/*"),
        ("db-1$", "mongod \\\n--dbpath a"),
        ("db-1$", "mongosh"),
        ("db-1:27017 test>", "db.hello().ok"),
        ("db-1:27017 test>", "exit"),
        ("db-1$", "exit"),
    ]
    for _, text in inputs:
        keyboard.type(text + "\n")
        person.wait()
    logged = person.page.locator("#log .typed").all()
    assert [(line.get_attribute("data-prompt"), line.text_content()) for line in logged] == inputs
    assert not person.page.locator("#log .error").count()
    assert person.page.locator(".command").get_attribute("data-prompt") == "$"
