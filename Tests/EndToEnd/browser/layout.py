"""Finds parts of a lab's page that are out of view, clipped or overlapping."""

from support.browser import Person

# Images below the window are loaded lazily.
IMAGES_LOADED = """[...document.images]
    .filter(image => image.getBoundingClientRect().top < innerHeight).every(image => image.complete)"""

# The box of a text includes room for accents and descenders, which neighbouring lines may share.
TEXT_PROBLEMS = """scene => {
    const toScene = scene.getScreenCTM().inverse()
    const boxes = [...scene.querySelectorAll('text')]
        .filter(text => text.textContent.trim() && text.checkVisibility({ opacityProperty: true }))
        .filter(text => text.getBoundingClientRect().width > 0)
        .map(text => {
            const { x, y, width, height } = text.getBBox()
            const matrix = toScene.multiply(text.getScreenCTM())
            const from = new DOMPoint(x + .5, y + height * .15).matrixTransform(matrix)
            const to = new DOMPoint(x + width - .5, y + height * .85).matrixTransform(matrix)
            return { text: text.textContent, left: from.x, top: from.y, right: to.x, bottom: to.y }
        })
    const view = scene.viewBox.baseVal
    const isClipped = a => a.left < view.x || a.top < view.y
        || a.right > view.x + view.width || a.bottom > view.y + view.height
    const overlap = (a, b) => a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom
    return boxes.flatMap((a, index) => [
        ...isClipped(a) ? [`"${a.text}" is clipped`] : [],
        ...boxes.slice(0, index).filter(b => overlap(a, b)).map(b => `"${a.text}" overlaps "${b.text}"`)])
}"""


def out_of_view(person: Person) -> list[str]:
    """Returns the parts that must always be in view but are not."""
    page = person.page
    parts = {
        "the main button": page.locator("#main-button"),
        "the scene": page.locator("#scene :is([data-scene], .board, .replacement)"),
        "the command field": person.field("Command"),
    }
    if page.locator("#scene > [data-scene=index]").count():
        # In a low window, an index scrolls instead of shrinking.
        parts["the scene"] = page.locator("#scene")
    if (editor := page.locator(".editor:visible")).count():
        # A drawing or a result scrolls in the space below the verdict.
        parts["the scene"] = page.locator(":is(.result-body, #scene):visible").last
        parts |= {"the code": editor.locator(".editor-form"), "the verdict": editor.locator(".verdict")}
    tasks = page.get_by_role("list", name="Tasks").get_by_role("listitem").all()
    parts |= {f"task {number}": task for number, task in enumerate(tasks, start=1)}
    hidden = [name for name, part in parts.items() if not part.count() or not person.sees(part)]
    if page.evaluate(
        "document.documentElement.scrollHeight > innerHeight || document.documentElement.scrollWidth > innerWidth"
    ):
        hidden.append("a part of the page")
    return hidden
