"""An operation that starts on one server can continue on the other."""

import concurrent.futures
import io
import random
import zipfile

from cluster import Cluster
from hosted import LAB, expect, message, wait_until
from isolation import RUNAWAY
from people import Person, administrator
from postgres import Postgres
from program import LAB as LAB_TEXT
from program import Program

CHECK = """
```check points=4 "An item"
db.kept.countDocuments() == 1   // There is no item.
```

```shell solution
db.kept.insertOne({ _id: 1 })
```
"""


def prove(program: Program, postgres: Postgres, _: random.Random) -> str:
    features = [joining, dashboard, copy, stop, playback, role_change, pack_upload, signing_out]
    with Cluster(program, postgres) as cluster:
        instructor = administrator(cluster)
        (code,) = cluster.query("SELECT code FROM class")
        for feature in features:
            name = feature.__name__.replace("_", " ").capitalize()
            feature(cluster, instructor, Person(cluster, f"{name} 01").join(f"/join/{code}"))
    return ", ".join(feature.__name__.replace("_", " ") for feature in features)


def twice(person: Person, path: str) -> list[str]:
    """The page from each server."""
    return [person.page(path) for _ in range(2)]


def person_path(cluster: Cluster, person: Person) -> str:
    return "/classes/1/people/" + cluster.query(f"SELECT person FROM learner WHERE name = '{person.name}'")[0]


def joining(cluster: Cluster, instructor: Person, learner: Person):
    expect(all(learner.name in page for page in twice(learner, "/account")), "a server does not know the session")
    expect(all(learner.name in page for page in twice(instructor, "/classes/1/people")), "a newcomer is not listed")
    for _ in range(2):
        expect(Person(cluster, "").ask("POST", "/name", {"name": learner.name})[0] == 409, "a name is given twice")


def dashboard(cluster: Cluster, instructor: Person, learner: Person):
    twice(instructor, "/classes/1")
    learner.insert()
    learner.post(f"{LAB}/help", text="Where is my item?")
    wait_until(
        lambda: all("Where is my item?" in page for page in twice(instructor, "/classes/1")),
        "a dashboard does not show the request for help")
    for _ in range(2):
        learner.insert()
        pages = twice(instructor, person_path(cluster, learner) + LAB)
        expect(all(learner.items[-1] in page for page in pages), "the read-only page lacks the last input")


def copy(cluster: Cluster, _: Person, learner: Person):
    learner.insert()
    learner.press("copy")
    for number in range(3):
        version = learner.get().partition('name="n" value="')[2].partition('"')[0]
        learner.get()
        learner.press("line", n=version, line=f'db.kept.insertOne({{ item: "on the copy {number}" }})')
        expect(all(f"on the copy {number}" in page for page in twice(learner, LAB)), "a server lacks the copy's input")
    learner.press("leave-copy")
    expect(not any("on the copy 0" in page for page in twice(learner, LAB)), "a server still shows the copy")
    learner.check()


def stop(cluster: Cluster, _: Person, learner: Person):
    learner.insert()
    runner, stopper = learner.second_window(), learner.second_window()
    runner.port, stopper.port = (node.port for node in cluster.nodes)
    with concurrent.futures.ThreadPoolExecutor(1) as pool:
        running = pool.submit(runner.send, "line", line=RUNAWAY)
        wait_until(
            lambda: 'data-running=""' not in stopper.get() or running.done(),
            "the other server does not show that an input is running")
        status, page = stopper.send("stop")
        expect(status == 200 and "Stopped" in message(page), f"Stop gets {status}: {message(page)}")
        expect(running.result()[0] == 409, "the stopped input is acknowledged")
    expect(learner.evaluate("db.t.countDocuments()") == "0", "something of the stopped input is kept")
    learner.check()


def playback(cluster: Cluster, _: Person, learner: Person):
    learner.path = "/labs/scale-out/overview"
    for line in ['sh.shardCollection("shard_test.test_coll", { key: 1 })', 'wait("10s")']:
        learner.type(line)
    first, second = twice(learner, f"{learner.path}/film")
    expect('class="frame"' in first and first == second, "the servers play different frames")


def role_change(cluster: Cluster, instructor: Person, learner: Person):
    for role, status in [("assistant", 200), ("learner", 403)]:
        twice(learner, "/account")
        instructor.post(person_path(cluster, learner), do="role", role=role)
        found = [learner.ask("GET", "/classes/1")[0] for _ in range(2)]
        expect(found == [status] * 2, f"the dashboard answers a new {role} with {found}")


def pack_upload(cluster: Cluster, instructor: Person, learner: Person):
    learner.path = "/labs/uploaded/shop"
    expect([learner.ask("GET", learner.path)[0] for _ in range(2)] == [404] * 2, "the lab exists before its upload")
    archive = io.BytesIO()
    with zipfile.ZipFile(archive, "w") as pack:
        pack.writestr("labs/uploaded/shop.md", LAB_TEXT.replace("points: 0", "points: 4") + CHECK)
    head = b'--boundary\r\nContent-Disposition: form-data; name="pack"; filename="uploaded.zip"\r\n\r\n'
    status, page = instructor.request(
        "POST", "/classes/1/packs", head + archive.getvalue() + b"\r\n--boundary--\r\n",
        {"Content-Type": "multipart/form-data; boundary=boundary"})
    expect(status == 303, f"the upload gets {status}: {message(page)}")
    path = instructor.headers["Location"]
    wait_until(lambda: instructor.page(f"{path}/progress") == "", "the pack is not checked")
    expect(all(">Available<" in page for page in twice(instructor, path)), "the pack is not accepted")
    learner.insert()
    learner.insert()
    learner.check()


def signing_out(cluster: Cluster, _: Person, learner: Person):
    twice(learner, "/account")
    cookies = dict(learner.cookies)
    learner.post("/sign-out")
    learner.cookies = cookies
    expect([learner.ask("GET", "/account")[0] for _ in range(2)] == [401] * 2, "an ended session works on a server")
