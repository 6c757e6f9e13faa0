"""Records Docs/images/page.gif, the animation in the README. Run it on an idle machine: it records in real time."""

import base64
import io
import re
import sys
from pathlib import Path

from PIL import Image
from support.browser import LEARNER, Person

from ..samples import serve
from .session import IMAGES, session

LAB = "/labs/scale-out/overview?seed=1"
PLAYBACK_SECONDS = 9
FRAME_SECONDS = 0.12
MAX_BYTES = 2_000_000


def prepare(person: Person) -> None:
    """Solves the first step, and starts the load of the second."""
    person.open(LAB)
    person.type(":solution run")
    person.press("Check")
    person.press("Next")
    person.press("Run line 1")
    person.press("Run line 2")
    person.wait_for_scene()
    person.press("Skip the playback")
    person.page.wait_for_timeout(600)  # The scene's transition ends before the first frame.


def type_slowly(person: Person, command: str) -> None:
    person.field("Command").press_sequentially(command, delay=45)
    person.page.keyboard.press("Enter")
    person.wait()


def capture(person: Person) -> list[tuple[float, bytes]]:
    """Captures a frame each time the screen changes while a shard is added."""
    frames: list[tuple[float, bytes]] = []
    devtools = person.context.new_cdp_session(person.page)

    def keep(frame: dict) -> None:
        frames.append((frame["metadata"]["timestamp"], base64.b64decode(frame["data"])))
        devtools.send("Page.screencastFrameAck", {"sessionId": frame["sessionId"]})

    devtools.on("Page.screencastFrame", keep)
    shard = re.search(r"shard called (\S+)", person.page.text_content("#text"))[1]
    devtools.send("Page.startScreencast", {"format": "png"})
    person.page.wait_for_timeout(1800)
    person.page.get_by_label("At once").check()
    person.page.wait_for_timeout(700)
    person.press("Answer")
    type_slowly(person, f'sh.addShard("{shard}")')
    person.page.wait_for_timeout(900)
    type_slowly(person, 'wait("35m")')
    person.button("Continue").wait_for()
    person.page.wait_for_timeout(4000)
    person.press("Continue")
    person.page.wait_for_timeout(PLAYBACK_SECONDS * 1000)
    devtools.send("Page.stopScreencast")
    return frames


def write_gif(frames: list[tuple[float, bytes]], path: Path) -> None:
    kept = frames[:1]
    for frame in frames:
        if frame[0] - kept[-1][0] >= FRAME_SECONDS:
            kept.append(frame)
    images = [Image.open(io.BytesIO(data)).convert("RGB") for _, data in kept]
    # With one palette for all frames, only the pixels that change are stored.
    palette = images[len(images) * 2 // 3].quantize(127, method=Image.Quantize.MAXCOVERAGE, kmeans=1)
    images = [image.quantize(palette=palette, dither=Image.Dither.NONE) for image in images]
    durations = [round((later[0] - frame[0]) * 1000) for frame, later in zip(kept, kept[1:])] + [2000]
    images[0].save(path, save_all=True, append_images=images[1:], duration=durations, loop=0, optimize=True)


def main() -> None:
    with session(__doc__, preferred_fonts=True) as (program, browser), serve(program) as site:
        person = browser.person(site.address, LEARNER, 1240, 700, cards=True, reduced_motion="no-preference")
        prepare(person)
        frames = capture(person)
    path = IMAGES / "page.gif"
    write_gif(frames, path)
    print(f"Wrote {path}: {path.stat().st_size:,} bytes.")
    if path.stat().st_size > MAX_BYTES:
        sys.exit(f"That is more than {MAX_BYTES:,} bytes.")


if __name__ == "__main__":
    main()
