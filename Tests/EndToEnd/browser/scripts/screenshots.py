"""Takes the manual's screenshots, and saves them in Docs/images."""

import argparse
import re
import sqlite3
from contextlib import closing
from typing import NamedTuple

from bson import json_util
from support.browser import LEARNER, Browser, Person
from support.first_lab import PATH, Player
from support.orders import orders
from support.paths import ROOT
from support.program import Program
from support.server import Server
from support.waiting import TIMEOUT

from ..samples import SHARED, serve
from .album import WINDOW, Album
from .session import session, solve_steps
from .teaching import exam, joining, lesson

# For each learner of the class: how many steps of the first lab they have passed, and their minutes in the next one.
PROGRESS = [(3, 0), (2, 4), (1, 6), (1, 8), (3, 0), (0, 9), (2, 2)]


class Moment(NamedTuple):
    """The state after a step's solution."""

    # None for the free sandbox.
    lab: str | None
    step: int = 1
    # A position in the playback, from 0 to 1, instead of its end.
    playback: float | None = None
    # Runs after the solution.
    command: str | None = None
    # What the free sandbox shows.
    query: str = "scene=hashing"


QUERIES = " ".join(
    """
    load.stop();
    wait("10s");
    sh.shardCollection("app.orders", { customer: "hashed" });
    orders = db.getSiblingDB("app").orders;
    orders.insertMany(Array.from({ length: 8000 }, (_, i) => ({ customer: i % 500, placed: i, status: i % 4 })));
    orders.createIndexes([{ customer: 1, placed: -1 }, { status: 1 }]);
    load.start({ namespace: "app.orders", queries: [
      { name: "My orders", rate: 4000, filter: { customer: "$$doc.customer" }, sort: { placed: -1 }, limit: 10 },
      { name: "Show an order", rate: 1500, filter: { _id: "$$doc._id" } },
      { name: "Oldest unpaid", rate: 900, filter: { status: 0 }, sort: { placed: 1 }, limit: 20 },
    ] })
    """.split()
)

RACE = " ".join(
    """
    email = "eve@x.test";
    signUp = _id => ({ title: "signs up", run: () => db.users.findOne({ email }) ?? db.users.insertOne({ _id, email }) });
    testRace({ a: signUp(21), b: signUp(22), always: () => db.users.countDocuments() < 2
      || { problem: "Two accounts have " + email + ".", documents: db.users.find().toArray() } })
    """.split()
)

COLD_CACHE = " ".join(
    """
    traffic.service("web", { workers: 50, time: "300ms", distribution: "lognormal", variation: 0.3 });
    traffic.service("prices", { workers: 2, time: "200ms", distribution: "fixed", queueTimeout: "450ms" });
    traffic.call("web/prices", { timeout: "500ms" });
    traffic.cache("web/prices", { size: 100 });
    traffic.start("checkout", { to: "web", rate: 14, keys: { count: 1000, skew: 0.8 } });
    wait("20s")
    """.split()
)

TRIALS = " ".join(
    """
    points = [[1, 9000], [2, 14600], [4, 21400], [7, 26600]].map(([size, throughput]) => ({ size, throughput }));
    points.forEach(point => cost.plot({ ...point, label: point.size + " x M30", perHour: 0.54 * point.size }));
    cost.usl(points)
    """.split()
)

SCENES = {
    "shards": Moment("mongodb/shard-keys", 2),
    "capacity": Moment(None, command=TRIALS, query="scene=capacity"),
    "purchase": Moment("patterns/scaling", 2),
    "hashing": Moment(
        None,
        command="rebalancer.compare({ nodes: 8 }); rebalancer.compare({ nodes: 8, leaves: 2 })",
    ),
    "queries": Moment(None, command=QUERIES, query="scene=queries"),
    "index": Moment(None, command=QUERIES, query="scene=index"),
    "replicas": Moment("elastic/consensus", 1),
    "balancers": Moment("patterns/load-balancing", 2),
    "services": Moment(
        None,
        command='traffic.configure("orders", { time: "50ms" }); wait("1m")',
        query="start=services",
    ),
    "pools": Moment("mongodb/connection-pools", 1, playback=0.4),
    "requests": Moment(None, command=COLD_CACHE, query="scene=requests"),
    "oplog": Moment("operations/maintenance", 3, command=":restart"),
    "ring": Moment("elastic/rebalancing", 1),
    "scalers": Moment("elastic/resource-scaling", 2),
    "regions": Moment("mongodb/regional-reads", 1),
    "transactions": Moment("elastic/transactions", 1),
    "documents": Moment("mongodb/modelling", 3),
    "race": Moment(None, command=RACE, query="scene=race"),
    "cloud": Moment("scale-out/setup", 2),
    "account": Moment("scale-out/setup", 3, command=":restart"),
    "load-test": Moment("scale-out/execute", command=":try first=30 second=40"),
}


def show(person: Person, moment: Moment) -> None:
    if moment.lab:
        person.context.request.get(f"/labs/{moment.lab}?seed=1")
        solve_steps(person, moment.lab, moment.step - 1)
        person.open(f"/labs/{moment.lab}")
        person.type(":solution run")
    else:
        person.open(f"/sandbox?{moment.query}")
    if moment.command:
        person.type(moment.command)
    person.wait_for_present()
    if moment.playback is not None:
        slider = person.page.get_by_role("slider", name="Time")
        slider.fill(str(round(moment.playback * float(slider.get_attribute("max")))))


def scenes(program: Program, browser: Browser, album: Album) -> None:
    with serve(program, *SHARED) as site:
        for number, (name, moment) in enumerate(SCENES.items(), start=1):
            if f"scene-{name}" not in album.wanted:
                continue
            # Below an editor, a scene needs a taller window.
            window = WINDOW | {"height": 960} if name == "scalers" else WINDOW
            person = browser.person(site.address, f"Learner {number}", device_scale_factor=1.5, **window)
            show(person, moment)
            scene = person.page.locator(f"#scene > [data-scene={name}]")
            album.save(f"scene-{name}", scene.screenshot(), margin=16)
            browser.close()


def first_lab(program: Program, browser: Browser, album: Album) -> None:
    with serve(program) as site:
        person = browser.person(site.address, LEARNER, cards=True, **WINDOW)
        person.open("/")
        album.save_page("first-lab-1", person, ".lab-cards li")
        person.open(PATH)
        album.save_page("first-lab-2", person)
        player = Player(person)
        player.run_lines(1)
        player.split("Gus")
        player.move("Gus", "shard-02")
        person.wait_for_present()
        album.save_page("first-lab-3", person)
        person.type(":undo 2")
        player.split("Ivy")
        player.move("Ivy", "shard-02")
        player.follow_requests()
        player.finish(1)
        player.add_shards()
        person.wait_for_present()
        album.save_page("lab", person)
        player.finish(2)
        player.fix_slowdown()
        player.finish(3)
        player.press(person.page.get_by_role("link", name="Finish", exact=True))
        album.save_page("first-lab-4", person, "section:has-text('What you learned')")


def pass_steps(learner: Person, count: int) -> None:
    player = Player(learner)
    learner.open(PATH)
    if count >= 1:
        player.divide()
        player.finish(1)
    if count >= 2:
        player.add_shards()
        player.finish(2)
    if count >= 3:
        player.fix_slowdown()
        player.finish(3)


def spend_minutes(program: Program, learner: Person, minutes: int) -> None:
    """Backdates an input in the newest attempt's status, so that the next one adds the pause to the step's time."""
    learner.type("show collections")
    with closing(sqlite3.connect(program.folder / "data/progress.sqlite", timeout=TIMEOUT)) as db, db:
        newest = "SELECT id, status, last_input FROM attempt ORDER BY id DESC LIMIT 1"
        attempt, status, last_input = db.execute(newest).fetchone()
        status = status.replace(str(last_input), str(last_input - 60 * minutes), 1)
        db.execute("UPDATE attempt SET status = ? WHERE id = ?", (status, attempt))
    learner.type("sh.status()")


def class_pages(program: Program, browser: Browser, album: Album) -> None:
    with serve(program, *SHARED) as site:
        learners = []
        for number, (steps, minutes) in enumerate(PROGRESS, start=1):
            learners.append(browser.person(site.address, f"Learner {number}", **WINDOW))
            pass_steps(learners[-1], steps)
            if minutes:
                spend_minutes(program, learners[-1], minutes)
        solve_steps(learners[0], "scale-out/setup", 2)
        learners[2].press("Hint")
        learners[3].type('sh.addShard("shard-03")')
        learners[3].page.get_by_text("Ask for help").click()
        learners[3].field("What do you need help with?").fill(
            "Why does the new shard stay empty?"
        )
        learners[3].press("Send")
        for _ in range(5):
            learners[5].type("sh.shardColection()")

        instructor = browser.person(site.address, **WINDOW)
        instructor.open(site.instructor_link)
        album.save_page(
            "dashboard", instructor, "#live section:has-text('Where people are now')"
        )
        Player(instructor).press(
            instructor.page.get_by_role("link", name="Gradebook", exact=True)
        )
        album.save_page("gradebook", instructor, "text=Click a grade")


def preview(program: Program, browser: Browser, album: Album) -> None:
    """The lab of the tutorial for authors, as it is when the tutorial first previews it."""
    text = (
        (ROOT / "Docs/write/FirstLab.md")
        .read_text()
        .split("````markdown\n")[1]
        .split("````")[0]
    )
    (program.folder / "notes.md").write_text(text)
    program.output("new", "shop/orders", "--from", "notes.md")
    with Server(program, "preview", "shop/orders") as server:
        author = browser.person(server.address, cards=True, **WINDOW)
        author.open("/")
        author.page.get_by_role(
            "link", name=re.compile("tests? (passed|failed)")
        ).wait_for()
        album.save_page("preview", author, "#frame")


def rehearsal(program: Program, browser: Browser, album: Album) -> None:
    """The export and the query of the guide to shard keys, with a key that leaves a jumbo chunk."""
    export = program.folder / "orders.json"
    export.write_text(json_util.dumps(orders()))
    with serve(program) as site:
        person = browser.person(site.address, LEARNER, **WINDOW)
        page = person.page
        person.open("/keys")
        page.get_by_label("Your own export").set_input_files(export)
        page.get_by_text("Delete the file").wait_for()
        page.get_by_label("Add a query").fill('{ tenant: "$$doc.tenant", number: "$$doc.number" }')
        page.get_by_role("button", name="Compare").click()
        page.get_by_role("link", name="{ tenant: 1 }", exact=True).click()
        page.get_by_role("heading", name="{ tenant: 1 }").wait_for()
        page.get_by_label("Size", exact=True).fill("500 GB")
        page.get_by_role("button", name="Rehearse").click()
        slider = page.get_by_label("Moment of the rehearsal")
        slider.wait_for()
        balancer_frames = page.locator("#rehearsal figcaption b", has_text="Balancer").count()
        slider.fill(str(balancer_frames - 1))
        slider.blur()
        album.save_page("rehearsal", person, ".keys-results .wide")


# The pictures that each function takes.
TAKES = {
    first_lab: ["first-lab-1", "first-lab-2", "first-lab-3", "first-lab-4", "lab"],
    class_pages: ["dashboard", "gradebook"],
    joining: ["projector", "people"],
    lesson: ["assignments", "homework", "extensions", "guide", "demo"],
    exam: ["pack", "exam", "written-answer", "regrade", "grade", "verify", "download-grades"],
    preview: ["preview"],
    rehearsal: ["rehearsal"],
    scenes: [f"scene-{name}" for name in SCENES],
}


def main() -> None:
    known = frozenset(name for names in TAKES.values() for name in names)
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("pictures", nargs="*", help="their file names without .png (default: all)")
    with session(parser, preferred_fonts=True) as (program, browser):
        album = Album(frozenset(parser.parse_args().pictures) or known)
        if unknown := album.wanted - known:
            parser.error(f"there is no picture {min(unknown)}; choose from {', '.join(sorted(known))}")
        for take, names in TAKES.items():
            if album.wanted.isdisjoint(names):
                continue
            folder = program.folder / take.__name__
            folder.mkdir()
            take(Program(program.path, folder), browser, album)
            browser.close()


if __name__ == "__main__":
    main()
