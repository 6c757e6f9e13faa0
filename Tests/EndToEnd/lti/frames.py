"""Launches in a platform's frame, in Chromium."""

from support.browser import Person


def in_new_window(person: Person) -> Person:
    """Continues a launch that the platform has started in a frame."""
    with person.context.expect_page() as opened:
        person.page.frame_locator("iframe").get_by_role("link", name="Open in a new window").click()
    return Person(person.context, opened.value)


