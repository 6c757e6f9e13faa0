#!/usr/bin/env python3
"""Records Docs/page.gif, the animation in the README.

Install fonts-inter and fonts-jetbrains-mono first. Usage: Tests/Browser/record-readme [PROGRAM]
"""

import base64
import io
import re
import sys
import tempfile
from pathlib import Path

import environment

ROOT = Path(__file__).resolve().parent.parent.parent
LAB = "/labs/scale-out/overview?seed=1"
SECONDS = 22
FRAME_SECONDS = 0.12
MAX_BYTES = 2_000_000


def prepare(person) -> None:
    """Solves the first step, and starts the load of the second."""
    person.open(LAB)
    person.type(":solution run")
    person.press("Check")
    person.press("Next")
    person.page.get_by_label("has moved a range of keys to it").check()
    person.press("Answer")
    person.press("Run line 1")
    person.press("Run line 2")
    person.page.get_by_role("slider", name="Time").wait_for()
    person.button("Now").click()
    person.page.locator("#text").evaluate("text => text.scrollTo(0, 0)")
    person.page.wait_for_timeout(600)


def type_slowly(person, command: str) -> None:
    person.field("Command").press_sequentially(command, delay=45)
    person.page.keyboard.press("Enter")
    person.wait()


def capture(person) -> list[tuple[float, bytes]]:
    """The screen, each time it changes, while a shard is added."""
    frames: list[tuple[float, bytes]] = []
    session = person.context.new_cdp_session(person.page)

    def keep(frame: dict) -> None:
        frames.append((frame["metadata"]["timestamp"], base64.b64decode(frame["data"])))
        session.send("Page.screencastFrameAck", {"sessionId": frame["sessionId"]})

    session.on("Page.screencastFrame", keep)
    shard = re.search(r"shard called (\S+)", person.text)[1]
    session.send("Page.startScreencast", {"format": "png"})
    person.page.wait_for_timeout(700)
    type_slowly(person, f'sh.addShard("{shard}")')
    person.page.wait_for_timeout(900)
    type_slowly(person, 'wait("35m")')
    person.page.wait_for_timeout((SECONDS - 4) * 1000)
    session.send("Page.stopScreencast")
    return frames


def write_gif(frames: list[tuple[float, bytes]], path: Path) -> None:
    from PIL import Image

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
    environment.enter(ROOT / ".build/tools/browser-python")
    from browser import Browser
    from serving import Site

    program = Path(sys.argv[1] if len(sys.argv) > 1 else ROOT / ".build/release/shardlab").resolve()
    with tempfile.TemporaryDirectory() as folder, Browser() as browser, Site(program, Path(folder) / "data") as site:
        person = browser.person(site.address, width=1240, height=700, reduced_motion="no-preference")
        person.join("Learner")
        prepare(person)
        frames = capture(person)
    path = ROOT / "Docs/page.gif"
    write_gif(frames, path)
    print(f"Wrote {path.relative_to(ROOT)}: {path.stat().st_size:,} bytes.")
    if path.stat().st_size > MAX_BYTES:
        sys.exit(f"That is more than {MAX_BYTES:,} bytes.")


if __name__ == "__main__":
    main()
