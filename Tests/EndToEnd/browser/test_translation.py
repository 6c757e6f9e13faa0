"""A page that the browser has translated."""

import pytest
from support.first_lab import PATH

# Like Chrome, this replaces text nodes by <font> elements, except in code and where the page forbids it.
TRANSLATE = """() => {
    const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT)
    const nodes = []
    while (walker.nextNode()) nodes.push(walker.currentNode)
    for (const node of nodes.filter(node => !node.parentElement.closest('code, textarea, svg, [translate=no]'))) {
        const textContent = node.data.replace(/[a-z]/gi, 'x')
        node.replaceWith(Object.assign(document.createElement('font'), { textContent }))
    }
}"""


@pytest.mark.slow
def test_translated(learner):
    """A learner can work with a translated page, whose commands and values stay as they are."""
    person = learner()
    person.open(PATH)
    page = person.page
    for command in ("({ name: 'tea' })", "cluster.tiers()", "missing"):
        person.type(command)
    answers = person.answers
    page.evaluate(TRANSLATE)
    assert person.answers == answers, f"The shell was translated: {person.answers}"
    text = page.locator("#text .card-body > .prose > p").all_inner_texts()
    assert "xxx" in text[0], "The text was not translated."

    page.keyboard.press("Alt+h")
    page.locator("#hint-1").wait_for()
    page.locator("#command").fill("1 + 1")
    page.keyboard.press("Enter")
    person.wait()
    assert page.locator("#text .card-body > .prose > p").all_inner_texts() == text, "An input brings back the English text."
    assert page.locator("#task-check-1 .title").inner_text().startswith("xxx"), "An unchanged task is English again."
