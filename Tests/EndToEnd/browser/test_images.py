"""Images in a lab's text."""

import socket
import struct
import zlib
from pathlib import Path

from abilities import World, ability, expect
from accessibility import examine
from previewing import LAB, write
from serving import Server

ACTIVE = """<?xml-stylesheet href="{origin}/a.css"?>
<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 900 300" onload="document.documentElement.id = 'ran'">
  <style>@import "{origin}/b.css"; rect {{ fill: rgb(0, 128, 0) }}</style>
  <script>document.documentElement.id = 'ran'; fetch('{origin}/c')</script>
  <rect width="900" height="300"/>
  <image href="{origin}/d.png" width="9" height="9"/>
  <foreignObject width="9" height="9"><img xmlns="http://www.w3.org/1999/xhtml" src="{origin}/e.png"/></foreignObject>
</svg>
"""


def png(width: int, height: int) -> bytes:
    def chunk(kind: bytes, data: bytes) -> bytes:
        return struct.pack(">I", len(data)) + kind + data + struct.pack(">I", zlib.crc32(kind + data))

    header = chunk(b"IHDR", struct.pack(">IIBBBBB", width, height, 8, 0, 0, 0, 0))
    return b"\x89PNG\r\n\x1a\n" + header + chunk(b"IDAT", zlib.compress(bytes((width + 1) * height))) + chunk(b"IEND", b"")


def expect_inert(person, address: str, what: str):
    person.open(address)
    expect(person.page.locator("svg").get_attribute("id") is None, f"{what} runs its script.")
    fill = person.page.locator("rect").evaluate("rect => getComputedStyle(rect).fill")
    expect(fill == "rgb(0, 128, 0)", f"{what} loses its own styles.")


def expect_no_connection(listener: socket.socket):
    try:
        listener.accept()[0].close()
    except BlockingIOError:
        return
    expect(False, "An SVG has connected to another server.")


def follow_changes(person, image: Path):
    person.open("/")
    frame = person.page.frame_locator("#frame")
    frame.locator("img[alt='A shelf']").wait_for()
    image.unlink()
    frame.get_by_text("Image: A shelf").wait_for()
    image.write_bytes(png(30, 20))
    frame.locator("img[alt='A shelf'][width='30']").wait_for()


@ability("see an image at full size, and is safe from what an SVG contains")
def images(world: World):
    image = write(world, LAB.replace("Insert one item.", "![A shelf](shelf.svg)")).with_name("shelf.svg")
    with socket.create_server(("127.0.0.1", 0)) as listener:
        listener.setblocking(False)
        active = ACTIVE.format(origin=f"http://127.0.0.1:{listener.getsockname()[1]}")
        image.write_text(active)
        with Server(world.program, world.folder, "preview", image.with_name("first.md")) as preview:
            person = world.person(preview)
            person.open("/")
            person.open(person.page.locator("#frame").get_attribute("src"))
            link = person.page.get_by_role("link", name="A shelf")
            link.locator("img").evaluate("image => image.decode()")
            expect(person.sees(link), "The image does not fit into the column.")
            link.press("Enter")
            expect(person.page.locator("dialog img").bounding_box()["width"] == 900, "The image is not at full size.")
            examine(person, "An image at full size")
            person.page.keyboard.press("Escape")
            expect(link.evaluate("link => link == document.activeElement"), "The focus does not return to the image.")

            # Each defence must hold without the other.
            address = link.get_attribute("href")
            sent = person.context.request.get(address)
            expect_inert(person, address, "The image")
            person.page.route("**/cleaned", lambda route: route.fulfill(body=sent.body(), content_type="image/svg+xml"))
            expect_inert(person, "/cleaned", "Without its headers, the image")
            headers = {name: value for name, value in sent.headers.items() if "length" not in name and "encoding" not in name}
            person.page.route("**/original", lambda route: route.fulfill(body=active, headers=headers))
            expect_inert(person, "/original", "With only its headers, the image")

            follow_changes(person, image)
        expect_no_connection(listener)
