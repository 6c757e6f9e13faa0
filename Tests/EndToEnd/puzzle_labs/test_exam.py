"""A supervised exam of puzzles: its start code, its cases, and the whole job in a browser."""

import re

import pytest
from support.accessibility import findings
from support.terminal import Terminal
from support.visitor import Visitor

from .sample import CASES, EXAM, PATH, PUZZLE, PUZZLE_TEXT, Player, case_in
from .test_class import grades, serve, sql

SECOND = "sample/more-fruit"


def start_code(instructor):
    return re.search(r'class="code"[^>]*>([^<]+)', instructor.get(f"/classes/1/start-code/{PUZZLE}"))[1]


def test_an_exam_draws_the_case_that_is_left(program):
    with serve(program) as server:
        players = [Player(server.port).join(f"Learner {number}") for number in range(4)]
        seen = []
        for number, player in enumerate(players):
            opened = {case_in(player.page())}
            for seed in range(100 * number + 1, 100 * number + 100):
                if len(opened) < 3:
                    opened.add(case_in(player.get(f"{PATH}?seed={seed}")))
            seen.append(opened)
        Visitor(server.port).sign_in(server.instructor_link).post(f"/classes/1{PATH}", EXAM)
        for player, opened in zip(players, seen):
            player.post(PATH, {"do": "start"})
            assert {case_in(player.page())} == set(CASES) - opened


def test_the_terminal_asks_for_the_code(program):
    with serve(program) as server:
        instructor = Visitor(server.port).sign_in(server.instructor_link)
        Player(server.port).join("Learner 07")
        instructor.post(f"/classes/1{PATH}", EXAM | {"start-code": "on"})
        run = ["run", PUZZLE, "--learner", "Learner 07", "--data-dir", "data"]
        assert "needs a start code" in program.run(*run, "--script", "-", input="1").stderr
        with Terminal.running(program, *run) as terminal:
            terminal.read_until("Start code: ")
            terminal.type("AAA-AAA\n")
            terminal.read_until(r"not the current start code[\s\S]*Start code: ")
            assert sql(program, "SELECT COUNT(*) FROM attempt") == [(0,)]
            terminal.type(start_code(instructor).lower() + "\n")
            terminal.read_until(r"Start now\? ")
            terminal.type("y\n")
            terminal.read_until("Insert one")
        instructor.post(f"/classes/1/start-code/{PUZZLE}")
        assert "42" in program.output(*run, "--script", "-", input="6 * 7")


def test_a_replaced_code_fails_on_another_server(program, postgres):
    store = ["--store", postgres.new_database()]
    with serve(program, *store) as first, serve(program, *store) as second:
        instructor = Visitor(first.port).sign_in(first.instructor_link)
        instructor.post(f"/classes/1{PATH}", EXAM | {"start-code": "on"})
        early, late = (Player(second.port).join(f"Learner {number}") for number in (1, 2))
        form = {"do": "start", "start-code": start_code(instructor)}
        early.post(f"{PATH}/assignment", form, 307)
        instructor.post(f"/classes/1/start-code/{PUZZLE}")
        late.post(f"{PATH}/assignment", form, 403)
        early.post(PATH, form, 409)
        late.post(f"{PATH}/assignment", form | {"start-code": start_code(instructor)}, 307)
        late.post(PATH, form)
        late.solve()
        assert [row[PUZZLE] for row in grades(instructor)] == ["10", "", "10"]
        assert not re.search(start_code(instructor).replace("-", "-?"), late.page() + instructor.get("/classes/1/export"))


@pytest.mark.parametrize("width", [1366, pytest.param(390, marks=pytest.mark.slow)])
def test_an_instructor_and_two_learners(program, browser, screenshot, width):
    text = PUZZLE_TEXT.replace("minutes: 1", "minutes: 10")
    (program.folder / f"labs/{PUZZLE}.md").write_text(text)
    (program.folder / f"labs/{SECOND}.md").write_text(text.replace("title: Fruit", "title: More fruit"))

    def check(person, name):
        assert findings(person) == [], name
        screenshot(person, f"exam-{name}-{width}")

    def follow(person, name, role="button"):
        with person.page.expect_navigation():
            person.page.get_by_role(role, name=name, exact=True).first.click()

    def start(person, lab, minutes, code=None):
        person.open(f"/labs/{lab}")
        assert f"You will have {minutes} minutes." in person.text
        if code:
            person.field("Start code").fill(code)
        follow(person, "Start")

    def solve(person):
        person.type(f'db.fruit.insertOne({{ _id: "{case_in(person.text)}" }})')
        person.press("Check")

    with serve(program) as server:
        instructor, usual, longer = (
            browser.person(server.address, name, width=width, height=768) for name in (None, "Learner 1", "Learner 2"))
        page = instructor.page
        instructor.open(server.instructor_link)
        follow(instructor, "People", "link")
        follow(instructor, "Learner 2", "link")
        page.fill("[name=extra-percent]", "50")
        with page.expect_navigation():
            page.press("[name=extra-percent]", "Enter")

        follow(instructor, "Assignments", "link")
        follow(instructor, "Set rules for several labs", "link")
        for title in ("More fruit", "Fruit"):
            page.get_by_role("checkbox", name=title, exact=True).check()
        assert page.get_by_label("Position of Fruit").input_value() == "2"
        page.get_by_label("Preset").select_option("Exam")
        page.get_by_label("Opens", exact=True).fill("2020-01-01T09:00")
        page.get_by_label("Due", exact=True).fill("2098-01-01T11:00")
        page.get_by_label("Required to start the exam").check()
        check(instructor, "form")
        follow(instructor, "Preview")
        check(instructor, "preview")
        follow(instructor, "Save")
        check(instructor, "assignments")
        instructor.open(f"/classes/1?lab={PUZZLE}")
        follow(instructor, "Start code", "link")
        check(instructor, "projector")
        code = page.locator(".code").inner_text()

        start(usual, PUZZLE, 20, "AAA-AAA")
        assert "not the current start code" in usual.text
        check(usual, "wrong-code")
        start(usual, PUZZLE, 20, code.lower().replace("-", " "))
        solve(usual)
        start(usual, SECOND, 20)
        start(longer, PUZZLE, 30, code)
        follow(instructor, "Replace the code")
        solve(usual)
        solve(longer)
        start(longer, SECOND, 30, page.locator(".code").inner_text())

        instructor.open("/classes/1/gradebook")
        assert page.locator("td.total").all_inner_texts() == ["20", "10"]
        check(instructor, "gradebook")
        assert not instructor.faults + longer.faults
