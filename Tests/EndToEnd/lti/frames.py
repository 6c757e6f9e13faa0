"""Launches in a platform's frame, in Chromium."""

from support.browser import Browser, Person

# A hidden image that loads lazily is never requested.
HIDE_THUMBNAILS = """
    const sheet = new CSSStyleSheet()
    sheet.replaceSync('img[src$="/thumbnail.svg"]:not([src*="/labs/test/"]) { display: none !important }')
    document.adoptedStyleSheets = [sheet]"""


def picker_user(browser: Browser, **options) -> Person:
    """Loads only the test lab's thumbnail, because a server takes seconds to compute those of the bundled labs."""
    person = browser.person(**options)
    person.context.add_init_script(HIDE_THUMBNAILS)
    return person


def in_new_window(person: Person) -> Person:
    """Continues a launch that the platform has started in a frame."""
    with person.context.expect_page() as opened:
        person.page.frame_locator("iframe").get_by_role("link", name="Open in a new window").click()
    return Person(person.context, opened.value)


