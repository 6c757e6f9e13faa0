"""Drags parts of a scene. Parts and targets are given as selectors."""

from support.browser import Person


def centre(person: Person, selector: str) -> dict[str, float]:
    box = person.page.locator(selector).first.bounding_box()
    return {"x": box["x"] + box["width"] / 2, "y": box["y"] + box["height"] / 2}


def hold_over(person: Person, part: str, target: str) -> None:
    person.page.mouse.move(**centre(person, part))
    person.page.mouse.down()
    person.page.mouse.move(**centre(person, target), steps=3)


def drag(person: Person, part: str, target: str) -> None:
    hold_over(person, part, target)
    person.page.mouse.up()
    person.wait()
    person.wait_for_scene()


def drag_with_finger(person: Person, part: str, target: str) -> None:
    start, end = centre(person, part), centre(person, target)
    devtools = person.context.new_cdp_session(person.page)
    for kind, points in [("Start", [start]), ("Move", [{**start, "y": end["y"]}]), ("Move", [end]), ("End", [])]:
        devtools.send("Input.dispatchTouchEvent", {"type": f"touch{kind}", "touchPoints": points})
    person.wait()
