"""Takes the manual's screenshots, and saves them in Docs/images."""

import io
import shutil
from typing import NamedTuple

from PIL import Image
from support.browser import LEARNER, Browser, Person
from support.first_lab import LAB_ID, PATH, Player
from support.paths import ROOT
from support.program import Program
from support.server import Server

from ..samples import SHARED, serve
from .session import IMAGES, send, session, solve_steps

WINDOW = {"width": 1366, "height": 800, "reduced_motion": "reduce"}
SEED = "?seed=1"


class Moment(NamedTuple):
    """The state after a step's solution, or the given fraction of the way through its playback."""

    lab: str
    step: int
    playback: float | None = None


SCENES = {
    "shards": Moment("mongodb/shard-keys", 3),
    "capacity": Moment("patterns/scaling", 2),
    "purchase": Moment("patterns/scaling", 4),
    "hashing": Moment("patterns/partitioning", 3),
    "replicas": Moment("elastic/consensus", 1),
    "balancers": Moment("patterns/load-balancing", 2),
    "pools": Moment("mongodb/connection-pools", 2),
    "ring": Moment("elastic/rebalancing", 2),
    "scalers": Moment("elastic/manager", 2),
    "regions": Moment("elastic/multi-region", 4),
    "transactions": Moment("elastic/transactions", 1),
    "cloud": Moment("scale-out/setup", 3),
}


def save(name: str, png: bytes) -> None:
    image = Image.open(io.BytesIO(png)).convert("RGB")
    path = IMAGES / f"{name}.png"
    image.quantize(255, method=Image.Quantize.MAXCOVERAGE, kmeans=1, dither=Image.Dither.NONE).save(path, optimize=True)
    print(f"{path.relative_to(ROOT)}: {path.stat().st_size:,} bytes", flush=True)


def save_page(name: str, person: Person) -> None:
    person.page.mouse.move(0, 0)
    person.page.wait_for_load_state("networkidle")
    save(name, person.page.screenshot(animations="disabled"))


def show(person: Person, moment: Moment) -> None:
    person.context.request.get(f"/labs/{moment.lab}{SEED}")
    solve_steps(person, moment.lab, moment.step - 1)
    person.open(f"/labs/{moment.lab}")
    person.type(":solution run")
    person.wait_for_present()
    if moment.playback is not None:
        slider = person.page.get_by_role("slider", name="Time")
        slider.fill(str(round(moment.playback * float(slider.get_attribute("max")))))


def scenes(program: Program, browser: Browser) -> None:
    with serve(program, *SHARED) as site:
        for number, (name, moment) in enumerate(SCENES.items(), start=1):
            person = browser.person(site.address, f"Learner {number}", device_scale_factor=1.5, **WINDOW)
            show(person, moment)
            save(f"scene-{name}", person.page.locator(f"#scene > [data-scene={name}]").screenshot())
            browser.close()


def first_lab(program: Program, browser: Browser) -> None:
    with serve(program) as site:
        person = browser.person(site.address, LEARNER, **WINDOW)
        save_page("first-lab-1", person)
        person.open(PATH + SEED)
        save_page("first-lab-2", person)
        player = Player(person)
        player.divide()
        person.press("Check")
        save_page("first-lab-3", person)
        person.press("Next")
        shard = player.add_shard()
        person.wait_for_present()
        save_page("lab", person)
        player.finish(2)
        player.measure(shard)
        player.finish(3)
        player.press(person.page.get_by_role("link", name="Finish", exact=True))
        save_page("first-lab-4", person)


def class_pages(program: Program, browser: Browser) -> None:
    with serve(program, *SHARED) as site:
        instructor = browser.person(site.address, **WINDOW)
        instructor.open(site.instructor_link)
        for number, steps in enumerate((3, 2, 1, 1, 3, 0, 2, 1), start=1):
            learner = browser.person(site.address, f"Learner {number}")
            solve_steps(learner, LAB_ID, steps)
            if number == 4:
                learner.context.request.post(f"{PATH}/help", form={"text": "Why does the new shard stay empty?"})
            if number == 6:
                for _ in range(5):
                    send(learner, LAB_ID, "sh.shardColection()")
            if steps == 3:
                solve_steps(learner, "scale-out/setup", 2)
            learner.context.close()
        instructor.page.reload()
        save_page("dashboard", instructor)
        Player(instructor).press(instructor.page.get_by_role("link", name="Gradebook", exact=True))
        save_page("gradebook", instructor)


def preview(program: Program, browser: Browser) -> None:
    shutil.copytree(ROOT / "labs/scale-out", program.folder / "labs/scale-out")
    with Server(program, "preview", "labs/scale-out/overview.md") as server:
        author = browser.person(server.address, **WINDOW)
        author.open("/")
        author.page.get_by_role("link", name="tests passed").wait_for()
        save_page("preview", author)


def main() -> None:
    with session(__doc__, preferred_fonts=True) as (program, browser):
        for take in (first_lab, class_pages, preview, scenes):
            folder = program.folder / take.__name__
            folder.mkdir()
            take(Program(program.path, folder), browser)
            browser.close()


if __name__ == "__main__":
    main()
