"""Replies to inputs leave out what the page already has."""

import pytest

# Sends a form as forms.js does, and loads the page again.
SEND = """async (fields) => {
  const script = document.querySelector('script[src$="/lab.js"]').src
  const { completePage, partsHeader } = await import(new URL('partial.js', script))
  const load = async () => (await fetch(location.href)).text()
  const n = (await load()).match(/data-version="(\\d+)"/)[1]
  const request = { method: 'POST', body: new URLSearchParams({ n, ...fields }) }
  const reply = await (await fetch(location.href, { ...request, headers: { 'X-Fetched': '1', ...partsHeader() } })).text()
  const [built, fresh] = [completePage(reply), await load()].map(text => new DOMParser().parseFromString(text, 'text/html'))
  for (const entry of built.querySelectorAll('#entries > [data-keep]')) {
    // An earlier entry keeps the colours that its names had.
    const [kept, loaded] = [window.last, fresh].map(page => page.getElementById(entry.id))
    entry.replaceWith(kept.textContent === loaded.textContent ? loaded.cloneNode(true) : kept)
  }
  window.last = built
  return { reply, built: built.documentElement.outerHTML, fresh: fresh.documentElement.outerHTML }
}"""
STEP = ["1 + 1", ":hint", "print('<!--part x--><!--end--><!--version--> $&')", ":solution run", ":check", ":next"]


@pytest.mark.slow
@pytest.mark.parametrize("lab", ["scale-out/overview", "patterns/load-balancing"])
def test_completed_page_equals_a_fresh_load(learner, lab):
    person = learner()
    person.open(f"/labs/{lab}")
    for line in STEP * 2 + ["wait('5s')", ":undo", "1", "2"]:
        result = person.page.evaluate(SEND, {"do": "line", "line": line})
        assert result["built"].split("<") == result["fresh"].split("<"), line
    assert len(result["reply"]) < len(result["fresh"]) / 4
    stale = person.page.evaluate(SEND, {"do": "line", "line": "3", "n": "1"})["reply"]
    assert "another window" in stale and "<!--" not in stale
