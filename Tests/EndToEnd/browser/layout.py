"""Finds parts of a lab's page that are out of view, clipped or overlapping."""

from support.browser import Person

# Images below the window are loaded lazily.
IMAGES_LOADED = """[...document.images]
    .filter(image => image.getBoundingClientRect().top < innerHeight).every(image => image.complete)"""

# The box of a text includes room for accents and descenders, which neighbouring lines may share.
TEXT_PROBLEMS = """scene => {
    const toScene = scene.getScreenCTM?.().inverse() ?? new DOMMatrix()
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
    const view = scene.viewBox?.baseVal ?? scene.getBoundingClientRect()
    const isClipped = a => a.left < view.x || a.top < view.y
        || a.right > view.x + view.width || a.bottom > view.y + view.height
    const overlap = (a, b) => a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom
    return boxes.flatMap((a, index) => [
        ...isClipped(a) ? [`"${a.text}" is clipped`] : [],
        ...boxes.slice(0, index).filter(b => overlap(a, b)).map(b => `"${a.text}" overlaps "${b.text}"`)])
}"""

SMALLEST_TEXT = """scene => Math.min(...[...scene.querySelectorAll('text')]
    .filter(text => text.textContent.trim() && text.getBoundingClientRect().width > 0)
    .map(text => parseFloat(getComputedStyle(text).fontSize) * text.getScreenCTM().a))"""

# The lines of the shell's last reply that are wholly in view.
VISIBLE_LINES = """log => {
    const { top, bottom } = log.getBoundingClientRect()
    const range = new Range()
    const boxes = [...log.querySelectorAll('li:last-child pre:not(.typed)')].flatMap(reply => {
        range.selectNodeContents(reply)
        return [...range.getClientRects()]
    })
    return new Set(boxes.filter(box => box.top >= top - 1 && box.bottom <= bottom + 1).map(box => box.top)).size
}"""

# The directions in which the scene has more to show, without a label that says so.
UNMARKED_SCROLLING = """scene => [
    ['right', '::before', scene.scrollWidth - scene.clientWidth, scene.scrollLeft],
    ['down', '::after', scene.scrollHeight - scene.clientHeight, scene.scrollTop],
].filter(([, label, range, position]) => range > 1 && position < 1
    && getComputedStyle(scene, label).visibility !== 'visible').map(([direction]) => direction)"""

# A drawing with a size of its own may scroll. So may any other by up to a third, once the log or the playback's row
# has given way.
MAY_SCROLL = """scene => scene.querySelector(':scope > .tall') !== null
    || scene.closest('[data-cut~=log], [data-cut~=playback]') !== null && scene.clientHeight >= scene.scrollHeight * 2 / 3"""

LONG_REPLY = "for (let line = 1; line <= 30; line++) print(line)"


def wait_for_frame(person: Person) -> None:
    """Resize events and the labels of a pane that scrolls follow only with the next frame."""
    person.page.evaluate("new Promise(done => requestAnimationFrame(() => requestAnimationFrame(done)))")


def resize(person: Person, width: int, height: int) -> None:
    """Returns once the page has adapted."""
    person.page.set_viewport_size({"width": width, "height": height})
    wait_for_frame(person)


def visible_lines(person: Person) -> int:
    return person.page.get_by_role("log").evaluate(VISIBLE_LINES)


def unreadable(person: Person) -> list[str]:
    """Says if the scene has text under 11 px, or scrolls without saying so."""
    person.wait_for_scene()
    wait_for_frame(person)
    found = []
    for scene in person.page.locator("#scene:has(> [data-scene]):visible").all():
        if (size := scene.evaluate(SMALLEST_TEXT)) < 11:
            found.append(f"the scene has text of {size:.1f} px")
        found += [
            f"nothing says that the scene scrolls {way}"
            for way in scene.evaluate(UNMARKED_SCROLLING)
        ]
    return found


def out_of_view(person: Person) -> list[str]:
    """Returns the parts that must always be in view but are not."""
    page = person.page
    parts = {
        "the main button": page.locator("#main-button"),
        "the scene": page.locator("#scene :is([data-scene], .board, .replacement)"),
        "the command field": person.field("Command"),
    }
    if page.locator("#scene").evaluate(MAY_SCROLL):
        parts["the scene"] = page.locator("#scene")
    if (editor := page.locator(".editor:visible")).count():
        # A drawing or a result scrolls in the space below the verdict.
        parts["the scene"] = page.locator(":is(.result-body, #scene):visible").last
        verdict = page.locator("#caption") if page.locator("#trials .on").count() else editor.locator(".verdict")
        parts |= {"the code": editor.locator(".editor-form"), "the verdict": verdict}
    tasks = page.get_by_role("list", name="Tasks").get_by_role("listitem").all()
    parts |= {f"task {number}": task for number, task in enumerate(tasks, start=1)}
    hidden = [name for name, part in parts.items() if not part.count() or not person.sees(part)]
    if page.evaluate(
        "document.documentElement.scrollHeight > innerHeight || document.documentElement.scrollWidth > innerWidth"
    ):
        hidden.append("a part of the page")
    return hidden


def clutter(person: Person) -> list[str]:
    """Finds a headline that repeats a task's figure, an empty chart of a playback, and a second primary button."""
    return person.page.evaluate("""() => {
        const shown = selector => [...document.querySelectorAll(selector)].filter(part => part.checkVisibility())
        const plain = text => text.toLowerCase().replace(/\\s+/g, ' ').trim()
        const tasks = shown('#task-list .quantity').map(task => plain(task.textContent))
        const tiles = shown('#scene [id*=headline-]').map(tile => [...tile.querySelectorAll('text')].map(text => plain(text.textContent)))
        const repeats = ([figure, ...label]) => tasks.some(task =>
            task.startsWith(`${label.join(' ')}:`) || label.some(line => line.includes('goal')) && task.includes(figure)
            || /\\d.* /.test(figure) && parseFloat(figure) > 0 && task.includes(`: ${figure} (`))
        const hasLine = chart => [...chart.querySelectorAll('.plot-line, .dots')].some(line => line.getBBox().height > 0)
        const empty = shown('.time-chart').filter(chart => chart.offsetHeight > 50 && !hasLine(chart) && !chart.querySelector('.missed'))
        const accent = getComputedStyle(document.querySelector('#caption')).getPropertyValue('--accent')
        const blue = Object.assign(new Option().style, { color: accent }).color
        const primary = shown('#content :is(button, .button)').filter(button => getComputedStyle(button).backgroundColor === blue)
        return [
            ...tiles.filter(repeats).map(tile => `the headline "${tile.join(' ')}" repeats a task's figure`),
            ...empty.map(() => 'the chart of the playback is empty'),
            ...primary.length > 1 ? [`several buttons are primary: ${primary.map(button => button.textContent).join(', ')}`] : [],
        ]
    }""")
