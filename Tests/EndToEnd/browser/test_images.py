"""Images in a lab's text."""

import socket
from pathlib import Path

import pytest
from support.server import Server

from .samples import LAB, png, write_lab

ACTIVE = """<?xml-stylesheet href="{origin}/a.css"?>
<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 900 300" onload="document.documentElement.id = 'ran'">
  <style>@import "{origin}/b.css"; rect {{ fill: rgb(0, 128, 0) }}</style>
  <script>document.documentElement.id = 'ran'; fetch('{origin}/c')</script>
  <rect width="900" height="300"/>
  <image href="{origin}/d.png" width="9" height="9"/>
  <foreignObject width="9" height="9"><img xmlns="http://www.w3.org/1999/xhtml" src="{origin}/e.png"/></foreignObject>
</svg>
"""


def assert_inert(person, address: str, what: str):
    person.open(address)
    assert person.page.locator("svg").get_attribute("id") is None, f"{what} runs its script."
    fill = person.page.locator("rect").evaluate("rect => getComputedStyle(rect).fill")
    assert fill == "rgb(0, 128, 0)", f"{what} loses its own styles."


def assert_no_connection(listener: socket.socket):
    with pytest.raises(BlockingIOError):
        listener.accept()[0].close()


def follow_changes(person, image: Path):
    person.open("/")
    frame = person.page.frame_locator("#frame")
    frame.locator("img[alt='A shelf']").wait_for()
    image.unlink()
    frame.get_by_text("Image: A shelf").wait_for()
    image.write_bytes(png(30, 20))
    frame.locator("img[alt='A shelf'][width='30']").wait_for()


@pytest.mark.slow
def test_images(browser, program, tmp_path, assert_accessible):
    """A learner can see an image at full size, and active content in an SVG is blocked."""
    image = write_lab(tmp_path, LAB.replace("Insert one item.", "![A shelf](shelf.svg)")).with_name("shelf.svg")
    with socket.create_server(("127.0.0.1", 0)) as listener:
        listener.setblocking(False)
        active = ACTIVE.format(origin=f"http://127.0.0.1:{listener.getsockname()[1]}")
        image.write_text(active)
        with Server(program, "preview", image.with_name("first.md")) as preview:
            person = browser.person(preview.address)
            person.open("/")
            person.open(person.page.locator("#frame").get_attribute("src"))
            link = person.page.get_by_role("link", name="A shelf")
            link.locator("img").evaluate("image => image.decode()")
            assert person.sees(link), "The image does not fit into the column."
            link.press("Enter")
            assert person.page.locator("dialog img").bounding_box()["width"] == 900, "The image is not at full size."
            assert_accessible(person, "An image at full size")
            person.page.keyboard.press("Escape")
            assert link.evaluate("link => link == document.activeElement"), "The focus does not return to the image."

            # Each defence must hold without the other.
            address = link.get_attribute("href")
            sent = person.context.request.get(address)
            assert_inert(person, address, "The image")
            person.page.route("**/cleaned", lambda route: route.fulfill(body=sent.body(), content_type="image/svg+xml"))
            assert_inert(person, "/cleaned", "Without its headers, the image")
            headers = {
                name: value for name, value in sent.headers.items() if "length" not in name and "encoding" not in name
            }
            person.page.route("**/original", lambda route: route.fulfill(body=active, headers=headers))
            assert_inert(person, "/original", "With only its headers, the image")

            follow_changes(person, image)
        assert_no_connection(listener)
