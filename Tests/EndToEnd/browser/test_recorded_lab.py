"""A recording of the first lab's first step, with its commands, questions and actions in the scene."""

import pytest
from playwright.sync_api import expect
from support.first_lab import LAB_ID
from support.program import Program
from support.static import serve_files

from .pointer import drag
from .recorded import LAPTOP, PHONE, RecordingVisitor

pytestmark = pytest.mark.slow


@pytest.fixture(scope="module")
def first_step(program_path, tmp_path_factory):
    program = Program(program_path, tmp_path_factory.mktemp("first"))
    # The assertions would draw every scene twice.
    program.output("export", f"{LAB_ID}:1", "--playable", env={"SHARDLAB_ASSERTIONS": ""})
    with serve_files(program.folder / "site") as address:
        yield address


def arrive(browser, address, **options):
    visitor = RecordingVisitor(browser, address, **options)
    visitor.open("/")
    return visitor


def reach_task(visitor):
    while visitor.person.card.get_attribute("data-kind") != "task":
        visitor.go_on()


def test_a_typical_mistake_says_how_to_undo_it(browser, first_step):
    visitor = arrive(browser, first_step)
    reach_task(visitor)
    state = visitor.state
    menu = visitor.page.locator("#mistakes")
    mistake = menu.get_by_text("sharded by order number")
    visitor.press(menu.locator("summary"))
    mistake.press("Escape")
    expect(mistake).to_be_hidden()
    visitor.press(menu.locator("summary"))
    visitor.press(mistake)
    expect(visitor.page.locator("#notice")).to_contain_text("Press Back to undo it.")
    visitor.press(visitor.person.button("Back"))
    assert visitor.state == state


@pytest.mark.parametrize("screen", [LAPTOP, PHONE], ids=["laptop", "phone"])
def test_walks_the_first_step(browser, first_step, screen, rng, sample):
    arrive(browser, first_step, **screen).walk(rng, per_card=sample(1, None))


def test_a_split_and_a_move_look_as_on_a_server(browser, first_step, site):
    # A live demo has only the narrow scenes.
    recorded, live = (RecordingVisitor(browser, address, **PHONE) for address in (first_step, site.address))
    live.page.request.post("/name", form={"name": "Visitor"})
    recorded.open("/")
    live.open(f"/labs/{LAB_ID}?mode=demo&seed=1")
    for action in (reach_task, lambda visitor: visitor.divide("Gus")):
        action(recorded)
        action(live)
        assert recorded.state == live.state
    assert "83" in recorded.page.locator("#task-list").inner_text()


def test_the_visitors_own_solution_stays_after_a_reload(browser, first_step):
    visitor = arrive(browser, first_step)
    reach_task(visitor)
    visitor.divide("Gus")
    visitor.press(visitor.part("Split before Ivy"))
    assert "starts again" in visitor.person.status
    # The lab's solution moves the other chunk.
    drag(visitor.person, '#scene a[aria-label^="Chunk before Ivy"]', "#s-shard-02")
    expect(visitor.page.locator("#task-count")).to_have_text("1 of 1 done")
    while "Place the order" not in visitor.person.card.inner_text():
        visitor.go_on()
    visitor.press(visitor.person.button("Run line 2"))
    expect(visitor.page.locator("#entries")).to_contain_text("MinKey")
    state = visitor.state
    visitor.page.reload()
    visitor.wait_for_page()
    assert visitor.state == state
