"""The pictures of an instructor's tasks: preparing a lesson, and setting and grading an exam."""

from datetime import UTC, datetime, timedelta
from pathlib import Path
from urllib.parse import urlsplit

from support.browser import Browser, Person
from support.exam import admit_all
from support.first_lab import LAB_ID, PATH
from support.learners import zipped
from support.program import Program
from support.server import Server
from support.visitor import Visitor

from ..samples import SHARED, serve
from .album import WINDOW, Album

CLASS = "/classes/1"
EXAM = "exams/midterm"
EXAM_TEXT = Path(__file__).with_name("midterm.md").read_text()
# The mistake that Docs/teach/Regrading.md corrects.
STRICT_EXAM_TEXT = EXAM_TEXT.replace("fewest >= 40", "fewest >= 50")
# For each learner: the product at which they divide the reviews, and their written answer.
EXAM_WORK = [
    (50, "The reviews are so small that the difference between the shards is below the balancer's threshold."),
    (40, "There is too little data for the balancer to start a migration."),
    (60, "It only moves data when the shards differ by several chunks."),
    (90, "The collection was not sharded at first."),
]
# As Canvas exports its gradebook. The last learner has not joined.
ROSTER = "Student,ID,SIS User ID,SIS Login ID,Section,Midterm (71)\n    Points Possible,,,,,10\n" + "".join(
    f"Learner {number},{100 + number},S00{number},learner{number},Databases,\n" for number in range(1, 6))


def sign_in(browser: Browser, site: Server) -> Person:
    instructor = browser.person(site.address, cards=True, **WINDOW)
    instructor.open(urlsplit(site.instructor_link).path)
    return instructor


def follow(person: Person, name: str, role: str = "button") -> None:
    with person.page.expect_navigation():
        person.page.get_by_role(role, name=name).first.click()


def upload(person: Person, field: str, name: str, content: bytes) -> None:
    chooser = person.page.locator(f"input[name={field}]").first
    chooser.set_input_files({"name": name, "mimeType": "application/octet-stream", "buffer": content})
    with person.page.expect_navigation():
        chooser.locator("xpath=ancestor::form").locator("button").first.click()


def save_rules(instructor: Person, **fields: object) -> None:
    """Confirms the preview, if the server shows one."""
    for name, value in fields.items():
        text = f"{value:%Y-%m-%dT%H:%M}" if isinstance(value, datetime) else str(value)
        instructor.page.fill("#" + name.replace("_", "-"), text)
    follow(instructor, "Save")
    if not instructor.page.locator("#notice").count():
        follow(instructor, "Save")


def join(site: Server) -> None:
    for number in range(1, 5):
        Visitor(site.port).post(site.join_path, {"name": f"Learner {number}"})


def joining(program: Program, browser: Browser, album: Album) -> None:
    """The pages show the public URL, but are opened at the server's own address."""
    with serve(program, "--public-url", "https://labs.example.org/") as site:
        instructor = sign_in(browser, site)
        join(site)
        instructor.open(f"{CLASS}/projector")
        album.save_page("projector", instructor)
        Visitor(site.port).sign_in(site.instructor_link).upload_roster(CLASS, "canvas.csv", ROSTER.encode())
        instructor.open(f"{CLASS}/people")
        album.save_page("people", instructor)


def lesson(program: Program, browser: Browser, album: Album) -> None:
    with serve(program, *SHARED, opens_class=False) as site:
        instructor = sign_in(browser, site)
        join(site)
        instructor.open(f"{CLASS}/labs")
        for title in "Add a shard under load", "Choose a shard key":
            instructor.page.get_by_role("checkbox", name=title).first.check()
        follow(instructor, "Save")
        album.save_page("assignments", instructor)

        today = datetime.now(UTC).replace(hour=18, minute=0)
        friday = today + timedelta(days=11 - today.weekday())
        instructor.open(CLASS + PATH)
        save_rules(instructor, due=friday, closes=friday + timedelta(days=2), late_percent=50, max_points=10)
        instructor.open(CLASS + PATH)
        album.save_page("homework", instructor, "#rules")

        instructor.open(f"{CLASS}/extensions")
        instructor.page.get_by_label("Learner 2").check()
        instructor.page.get_by_label("Extra days").fill("3")
        follow(instructor, "Extend")
        album.save_page("extensions", instructor, "main .columns")

        instructor.open(f"{CLASS}/guide/{LAB_ID}")
        album.save_page("guide", instructor)
        instructor.open(f"{PATH}?mode=demo")
        instructor.page.get_by_text("Play a typical mistake").click()
        instructor.press("half of the names")
        instructor.wait_for_present()
        album.save_page("demo", instructor)


def upload_exam(instructor: Person, text: str) -> None:
    instructor.open(f"{CLASS}/labs")
    upload(instructor, "pack", "exams.zip", zipped(EXAM, text))
    instructor.page.get_by_text("Available", exact=True).first.wait_for()


def take_exam(learner: Person, product: int, answer: str) -> None:
    learner.open(f"/labs/{EXAM}")
    follow(learner, "Start")
    learner.open(f"/labs/{EXAM}")
    learner.type('sh.shardCollection("test.reviews", { product: 1 })')
    learner.type(f'sh.moveRange("test.reviews", "shard-02", {{ product: {product} }})')
    learner.field("Your written answer").fill(answer)
    learner.press("Check")


def exam(program: Program, browser: Browser, album: Album) -> None:
    with serve(program, *SHARED) as site:
        instructor = sign_in(browser, site)
        upload_exam(instructor, STRICT_EXAM_TEXT)
        album.save_page("pack", instructor, "main > :last-child")

        learners = [browser.person(site.address, f"Learner {number + 1}") for number in range(len(EXAM_WORK))]
        opens = datetime.now(UTC).replace(minute=0)
        instructor.open(f"{CLASS}/new-exam")
        instructor.page.check(f"[value='{EXAM}']")
        instructor.page.fill("[name=title]", "Midterm")
        for name, time in ("opens", opens), ("due", opens + timedelta(hours=2)):
            instructor.page.fill(f"[name={name}]", f"{time:%Y-%m-%dT%H:%M}")
        instructor.page.uncheck("[name=start-code]")
        follow(instructor, "Save")
        room = instructor.page.url.partition("?")[0]
        admit_all(Visitor(site.port).sign_in(site.instructor_link), urlsplit(room).path)

        for learner, work in zip(learners, EXAM_WORK):
            take_exam(learner, *work)

        instructor.open(room)
        album.save_page("exam", instructor, "main")

        instructor.open(f"{CLASS}/results/{EXAM}")
        follow(instructor, f"Grade {len(EXAM_WORK)} answers", "link")
        for number in range(len(EXAM_WORK)):
            is_right = "not sharded" not in instructor.page.locator("#written-text").inner_text()
            instructor.page.fill("[name=points]", "3" if is_right else "1")
            if number == 1:
                album.save_page("written-answer", instructor, "main .columns")
            follow(instructor, "Save and next")

        upload_exam(instructor, EXAM_TEXT)
        follow(instructor, "Regrade", "link")
        follow(instructor, "Preview regrade")
        instructor.button("Confirm regrade").wait_for()
        album.save_page("regrade", instructor, "main .regrade")
        follow(instructor, "Confirm regrade")

        instructor.open(f"{CLASS}/gradebook")
        instructor.open(instructor.page.locator('a[href*="/grades/exams/"]').first.get_attribute("href"))
        album.save_page("grade", instructor, 'main form:has(button:text("Set grade"))')

        instructor.open(f"{CLASS}/verify")
        follow(instructor, "Verify now")
        instructor.page.locator(".tallies").wait_for()
        album.save_page("verify", instructor, "main > :last-child")

        instructor.open(f"{CLASS}/grades")
        upload(instructor, "roster", "canvas.csv", ROSTER.encode())
        follow(instructor, "Save roster")
        album.save_page("download-grades", instructor, "main .columns")
