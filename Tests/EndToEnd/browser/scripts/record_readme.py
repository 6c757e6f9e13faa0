"""Records Docs/images/shard-keys.gif, the animation in the README.

The page's clock is stopped, and advanced for each frame, so the result does not depend on the machine's speed.
"""

import io
import math
import sys
from pathlib import Path

from PIL import Image
from support.browser import LEARNER, Person
from support.first_lab import Player

from ..samples import serve
from .session import IMAGES, session, solve_steps

LAB = "mongodb/shard-keys"
# The first key has a hot shard, the second spreads the inserts, and the third also targets the query.
FIELDS = ["number", "customer", "zip"]
# This is about the width of a README on GitHub. The image has more pixels, for dense screens.
WIDTH, HEIGHT, SCALE = 840, 580, 1.3
FRAME_MS = 50
# The three keys take 12 s. That is a multiple of the period of the moving dots, so the loop has no jump.
MOVE_MS, HOVER_MS, RESULT_MS = 600, 200, 3200
MAX_BYTES = 1_000_000

# Beside the step's text, the scene would be too small to read. This puts the controls above it and hides the text.
LAYOUT = Path(__file__).with_suffix(".css")
PREPARE = """css => {
    const sheet = new CSSStyleSheet()
    sheet.replaceSync(css)
    document.adoptedStyleSheets = [sheet]
    document.documentElement.append(Object.assign(document.createElement('div'), { id: 'pointer' }))
}"""
# Playwright's clock controls timers, but not CSS animations.
ADVANCE = """([milliseconds, x, y]) => {
    document.getElementById('pointer').style.translate = `${x}px ${y}px`
    for (const animation of document.getAnimations()) {
        if (animation.playState === 'paused') {
            animation.currentTime += milliseconds
        } else {
            animation.pause()
            animation.currentTime = 0
        }
        if (animation.currentTime >= animation.effect.getComputedTiming().endTime) animation.finish()
    }
}"""


class Recorder:
    def __init__(self, person: Person):
        self.person, self.page = person, person.page
        self.frames: list[bytes] = []
        self.pointer = (0.0, 0.0)
        self.page.evaluate(PREPARE, LAYOUT.read_text())
        self.page.clock.pause_at(self.page.evaluate("Date.now()") / 1000 + 60)

    def hold(self, milliseconds: int) -> None:
        for _ in range(milliseconds // FRAME_MS):
            self.page.clock.run_for(FRAME_MS)
            self.person.wait()
            self.page.evaluate(ADVANCE, [FRAME_MS, *self.pointer])
            self.frames.append(self.page.screenshot())

    def click(self, option: str) -> None:
        box = self.page.get_by_label(option, exact=True).bounding_box()
        (x, y), target = self.pointer, (box["x"] + box["width"] * 0.8, box["y"] + box["height"] * 0.6)
        for elapsed in range(FRAME_MS, MOVE_MS + 1, FRAME_MS):
            share = (1 - math.cos(math.pi * elapsed / MOVE_MS)) / 2
            self.pointer = (x + (target[0] - x) * share, y + (target[1] - y) * share)
            self.hold(FRAME_MS)
        self.page.mouse.move(*target)
        self.hold(HOVER_MS)
        self.page.mouse.click(*target)


def try_keys(person: Person) -> None:
    """Fills the table of tries beforehand, so that the animation ends as it begins."""
    person.page.clock.install()
    person.context.request.get(f"/labs/{LAB}?seed=1")
    solve_steps(person, LAB, 1)
    person.open(f"/labs/{LAB}")
    player = Player(person)
    player.run_lines(1)
    player.predict(1, "All three shards")
    player.reach(person.page.locator("#controls"))
    for number, option in enumerate(["range", *FIELDS[1:]], start=1):
        person.page.get_by_label(option, exact=True).check()
        person.page.locator(f"#try-{number}").wait_for()
        person.wait()
    person.wait_for_present()


def decode(png: bytes) -> Image.Image:
    return Image.open(io.BytesIO(png)).convert("RGB")


def choose_palette(samples: list[Image.Image]) -> Image.Image:
    """The most frequent colours stay exact, because quantising would merge the page's pale backgrounds."""
    width, height = samples[0].size
    sheet = Image.new("RGB", (width, height * len(samples)))
    for index, sample in enumerate(samples):
        sheet.paste(sample, (0, height * index))
    frequent = sorted(sheet.getcolors(sheet.width * sheet.height), reverse=True)[:24]
    palette = sheet.quantize(39, method=Image.Quantize.MAXCOVERAGE)
    palette.putpalette([channel for _, colour in frequent for channel in colour] + palette.getpalette())
    return palette


def write_gif(frames: list[bytes], path: Path) -> None:
    # With one palette for all frames, only the pixels that change are stored.
    palette = choose_palette([decode(png) for png in frames[:: len(frames) // len(FIELDS)]])
    first, *rest = (decode(png).quantize(palette=palette, dither=Image.Dither.NONE) for png in frames)
    first.save(path, save_all=True, append_images=rest, duration=FRAME_MS, loop=0, optimize=True)


def main() -> None:
    with session(__doc__, preferred_fonts=True) as (program, browser), serve(program) as site:
        person = browser.person(
            site.address, LEARNER, WIDTH, HEIGHT, cards=True, reduced_motion="no-preference", device_scale_factor=SCALE
        )
        try_keys(person)
        recorder = Recorder(person)
        # Viewers that do not play animations show the first frame, so it has the hot shard.
        recorder.click(FIELDS[0])
        recorder.hold(RESULT_MS // 4)
        recorder.frames.clear()
        for field in FIELDS[1:] + FIELDS[:1]:
            recorder.hold(RESULT_MS * 3 // 4)
            recorder.click(field)
            recorder.hold(RESULT_MS // 4)
    path = IMAGES / "shard-keys.gif"
    write_gif(recorder.frames, path)
    print(f"Wrote {path}: {path.stat().st_size:,} bytes.")
    if path.stat().st_size > MAX_BYTES:
        sys.exit(f"That is more than {MAX_BYTES:,} bytes.")


if __name__ == "__main__":
    main()
