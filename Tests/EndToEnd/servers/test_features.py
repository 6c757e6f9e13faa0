"""An operation that starts on one server can continue on the other."""

import concurrent.futures

import pytest
from support.learners import HOMEWORK, LAB_PATH, RUNAWAY, write_lab, zipped
from support.program import Program
from support.waiting import eventually

from .deployment import Deployment
from .people import Person, administrator


@pytest.fixture(scope="module")
def deployment(program_path, postgres, tmp_path_factory):
    program = Program(program_path, tmp_path_factory.mktemp("features"))
    write_lab(program.folder)
    with Deployment(program, postgres) as deployment:
        yield deployment


@pytest.fixture(scope="module")
def instructor(deployment):
    return administrator(deployment)


@pytest.fixture
def learner(deployment):
    [code] = deployment.query("SELECT code FROM class")
    [count] = deployment.query("SELECT count(*) FROM learner")
    return Person(deployment, f"Learner {int(count):02}").join(f"/join/{code}")


@pytest.fixture
def learner_path(deployment, learner):
    """The instructor's page about the learner."""
    [person] = deployment.query(f"SELECT person FROM learner WHERE name = '{learner.name}'")
    return f"/classes/1/people/{person}"


def twice(person, path, status=200):
    """The page from each server."""
    return [person.request("GET", path, status=status).text for _ in range(2)]


def test_joining(deployment, instructor, learner):
    assert all(learner.name in page for page in twice(learner, "/account"))
    assert all(learner.name in page for page in twice(instructor, "/classes/1/people"))
    for _ in range(2):
        Person(deployment, "").post("/name", {"name": learner.name}, status=409)


def test_dashboard(instructor, learner, learner_path):
    twice(instructor, "/classes/1")
    learner.insert()
    learner.post(f"{LAB_PATH}/help", {"text": "Where is my item?"})
    eventually(
        lambda: all("Where is my item?" in page for page in twice(instructor, "/classes/1")),
        "both dashboards to show the request for help")
    for _ in range(2):
        learner.insert()
        assert all(learner.items[-1] in page for page in twice(instructor, learner_path + LAB_PATH))


def test_copy_of_a_lab(learner):
    learner.insert()
    learner.press("copy")
    for number in range(3):
        version = learner.page().partition('name="n" value="')[2].partition('"')[0]
        learner.page()
        learner.press("line", n=version, line=f'db.kept.insertOne({{ item: "on the copy {number}" }})')
        assert all(f"on the copy {number}" in page for page in twice(learner, LAB_PATH))
    learner.press("leave-copy")
    assert not any("on the copy 0" in page for page in twice(learner, LAB_PATH))
    learner.assert_items_are_stored_once()


def test_stopping_an_input(deployment, learner):
    learner.insert()
    runner, stopper = (learner.second_window(node.port) for node in deployment.nodes)
    with concurrent.futures.ThreadPoolExecutor(1) as pool:
        running = pool.submit(runner.press, "line", status=409, line=RUNAWAY)
        eventually(lambda: stopper.has_running_input() or running.done(), "the other server to show the running input")
        assert "Stopped" in stopper.press("stop", status=200).message
        running.result()
    assert learner.evaluate("db.t.countDocuments()") == "0"
    learner.assert_items_are_stored_once()


def test_playback(learner):
    learner.path = "/labs/scale-out/overview"
    for line in ['sh.shardCollection("shop.orders", { customer: 1 })', 'wait("10s")']:
        learner.type(line)
    first, second = twice(learner, f"{learner.path}/film")
    assert 'class="frame"' in first
    assert first == second


def test_role_change(instructor, learner, learner_path):
    for role, status in [("assistant", 200), ("learner", 403)]:
        twice(learner, "/account")
        instructor.post(learner_path, {"do": "role", "role": role})
        twice(learner, "/classes/1", status)


def test_pack_upload(instructor, learner):
    learner.path = "/labs/uploaded/shop"
    twice(learner, learner.path, status=404)
    path = instructor.upload("/classes/1/packs", "pack", "uploaded.zip", zipped("uploaded/shop")).headers["Location"]
    eventually(lambda: instructor.get(f"{path}/progress") == "", "the check of the pack")
    assert all(">Available<" in page for page in twice(instructor, path))
    twice(learner, learner.path, status=404)
    instructor.post(f"/classes/1{learner.path}", HOMEWORK)
    learner.insert()
    learner.insert()
    learner.assert_items_are_stored_once()


def test_signing_out(learner):
    twice(learner, "/account")
    cookies = dict(learner.cookies)
    learner.post("/sign-out")
    learner.cookies = cookies
    twice(learner, "/account", status=401)
