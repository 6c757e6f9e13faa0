"""A step is shown one card at a time, and its predictions are settled by the experiment."""

import pytest
from support.waiting import eventually

from .sites import site_with

LAB = """---
title: The shop
difficulty: beginner
minutes: 5
modes: [lab, demo]
sandbox: { shards: 2 }
scene: shards
---

Welcome to the shop.

## Fill it

```step
minutes: 5
```

It sells tea.

---

Add the first item.

```shell
db.items.insertOne({ _id: "tea" })
```

```quiz points=0
ask: How many items will there be?
predict: true
answer: db.items.countDocuments()
when: db.items.countDocuments() > 1
explain: The delivery had {{= db.items.countDocuments() - 1}} items.
```

Watch the delivery.

```shell
for (const n of [1, 2]) { wait("10s"); db.items.insertOne({ n }); wait("2s") }
```

```check points=2 "The delivery is in"
db.items.countDocuments() == 3   // There must be three items.
```

```quantity
value: db.items.countDocuments()
label: items
atLeast: 3
```

```quiz points=2
ask: What does it sell?
text: tea
```

```hint
Run the lines.
```

```shell wrong "nothing" fails="The delivery is in"
db.items.insertOne({})
```
"""

OPTIONS = "options: [{ text: Tea, right: true }, { text: Cups, right: true }, { text: Cars, why: It is too small. }]"

REPLIES = """---
title: The stock
difficulty: beginner
minutes: 5
modes: [lab]
sandbox: { shards: 1 }
---

## Count it

```step
minutes: 5
```

Add the first tea.

```shell
db.teas.insertOne({ _id: 1, name: "green", grams: 50 })
```

Look at the stock.

```shell
db.teas.find()
```

Look at the long list.

```shell
for (let n = 0; n < 5000; n++) print("Shelf " + n)
```

A box holds `12 * n` bags.

---

```quiz points=1
ask: How many bags are in two boxes?
answer: 24
```

Choose how many to order.

```controls
settings:
  - { name: count, label: Teas, choice: [{ value: 1 }, { value: 2 }, { value: 3 }] }
run: 'db.orders.insertOne({ count: ${count} })'
```

```check points=1 "Enough tea is ordered"
db.orders.findOne()?.count > 1   // That is too little.
```

That is all.
"""

learner_site = site_with(
    first=LAB,
    long=LAB.replace("Welcome to the shop.", "Welcome. " * 400),
    replies=REPLIES,
    talking=LAB.replace('wait("2s") }', 'wait("2s"); print(n) }').replace("text: tea", OPTIONS),
    choosing=LAB.replace(
        "answer: db.items.countDocuments()",
        "options: [{ text: Three, right: true }, { text: Sixty, why: That is too many. }]",
    ),
)


@pytest.fixture
def start(learner, browser):
    def start(lab="first", **options):
        person = learner(**{"width": 1366, "height": 650, "cards": True, **options})
        person.open(f"/labs/shop/{lab}")
        return person

    yield start
    assert not [fault for person in browser.people for fault in person.faults]


def predict(person, value):
    person.type("db.items.insertOne({_id:'tea'});")
    person.page.locator("#value-1").fill(value)
    person.press("Answer question 1")


def test_the_right_card(start):
    """After Continue, a reload, a typed command and Undo."""
    person = start(reduced_motion="reduce")
    assert "Welcome" in person.card.inner_text() and "It sells tea" not in person.text
    person.press("Continue")
    person.page.reload()
    assert "It sells tea" in person.card.inner_text()
    person.type("db.items.insertOne({_id:'tea'});")
    assert "How many items" in person.card.inner_text()
    person.press("Undo")
    assert "Add the first item" in person.card.inner_text()
    assert "Welcome" not in person.text
    person.press("2 earlier cards")
    person.press("Welcome to the shop.")
    assert person.page.locator("#card-1 .prose").is_visible()

    person.type("db.items.insertMany([{}, {}, {}])")
    assert (
        "What happened" in person.card.inner_text()
        and "You predicted" not in person.text
    )
    person.press("Continue")
    assert "What does it sell?" in person.card.inner_text()
    assert (
        "1 question left" in person.status
        and "sell" not in person.page.locator("#task-list").inner_text()
    )
    person.press("Show all")
    assert person.button("Run line 2").is_visible()


@pytest.mark.slow
def test_the_playback_pauses_at_the_deciding_event(start, screenshot):
    person = start(reduced_motion="no-preference")
    predict(person, "60")
    person.press("Run line 2")
    task = person.page.locator("#task-check-1")
    person.page.wait_for_selector("#sandbox[data-state=paused]")
    assert person.card.locator("dd").all_inner_texts() == ["60", "3"]
    assert "The delivery had 2 items" in person.card.inner_text()
    assert "2 items" in task.inner_text() and task.get_by_label("To do").count()
    screenshot(person, "prediction")

    person.page.get_by_role("slider", name="Time").press("Home")
    assert "1 item" in task.inner_text()
    person.page.get_by_role("slider", name="Time").press("End")
    assert "3 items" in task.inner_text() and task.get_by_label("Done").count()
    person.press("Continue")
    person.type(":answer tea")
    person.press("Check")
    assert "4 of 4 points" in person.text and "Your prediction" not in person.text
    assert person.button("You predicted: 60 What happened: 3").get_attribute("class") == "failed"


@pytest.mark.slow
def test_cards_do_not_go_backwards(start):
    person = start("talking", reduced_motion="no-preference")
    predict(person, "60")
    person.press("Run line 2")
    person.page.wait_for_selector("#sandbox[data-state=paused]")
    person.press("Continue")
    person.page.wait_for_selector("#sandbox[data-state=now]")
    assert "What does it sell?" in person.card.inner_text()
    for option in ("Tea", "Cups"):
        person.card.get_by_label(option).check()
    person.press("Answer question 2")
    folded = person.page.locator(".step-card:has(#question-2) .card-fold")
    assert sorted(folded.inner_text().splitlines()) == ["Correct: Cups", "Correct: Tea"]

    person.type("sleep(1500); db.items.insertOne({})")
    assert not person.page.locator(".time-chart").count(), "The chart ends before the present."


@pytest.mark.slow
def test_the_shell_only_grows_for_a_reply_that_no_card_shows(start):
    person = start("replies")

    def height():
        return person.page.locator("#shell").bounding_box()["height"]

    def has_more():
        return person.card.locator(".line-reply[data-more]").count()

    person.press("Run line 1")
    usual = height()
    for name in ("Run line 2", "Continue", "Run line 3"):
        person.press(name)
    assert height() == usual and has_more()
    person.card.locator(".line-reply").evaluate("reply => reply.scrollTop = reply.scrollHeight")
    eventually(lambda: not has_more(), "the end of the reply")
    person.type("for (let n = 0; n < 20; n++) print(n)")
    assert height() > usual
    person.type("1 + 1")
    assert height() < usual + 10


@pytest.mark.slow
@pytest.mark.parametrize("skips", [False, True])
def test_a_chosen_prediction_counts_unless_it_is_skipped(start, skips):
    person = start(reduced_motion="reduce")
    person.type("db.items.insertOne({_id:'tea'});")
    person.page.locator("#value-1").fill("60")
    if skips:
        person.press("Skip this prediction")
    person.type("db.items.insertMany([{}, {}])")
    assert person.card.locator("dd").all_inner_texts() == (["3"] if skips else ["60", "3"])


@pytest.mark.slow
def test_a_chosen_option_counts_without_pressing_answer(start):
    person = start("choosing", reduced_motion="reduce")
    person.type("db.items.insertOne({_id:'tea'});")
    person.card.get_by_label("Sixty").check()
    person.type("db.items.insertMany([{}, {}])")
    assert person.card.locator("dd").all_inner_texts() == ["Sixty", "Three"]


@pytest.mark.slow
def test_a_refused_prediction_is_sent_once(start):
    person = start(reduced_motion="reduce")
    sent = []
    person.page.on("request", lambda request: sent.append(request.post_data or ""))
    predict(person, "many")
    for line in ("1 + 1", "2 + 2"):
        person.type(line)
    assert sum("do=answer" in form for form in sent) == 1


@pytest.mark.slow
def test_tasks_follow_a_copy(start):
    person = start(reduced_motion="no-preference")
    person.try_on_copy()
    person.type("db.items.insertMany([{}, {}])")
    assert "2 items" in person.page.locator("#task-check-1").inner_text()
    person.press("Back to your sandbox")
    assert "0 items" in person.page.locator("#task-check-1").inner_text()


@pytest.mark.slow
def test_a_card_keeps_its_reply(start, screenshot):
    person = start("replies")
    person.press("Run line 1")
    person.press("Run line 2")
    person.page.reload()
    assert person.card.get_by_role("cell").all_inner_texts() == ["1", "green", "50"]
    screenshot(person, "reply")
    person.press("Continue")
    person.press("Run line 3")
    assert person.sees(person.card) and "Shelf 1" in person.card.inner_text()
    person.press("Continue")
    person.press("Continue")
    assert "How many bags" in person.card.inner_text() and person.sees(person.page.get_by_text("12 * n"))
    person.type(":answer 24")

    for count in (3, 1, 2):
        person.type(f":try count={count}")
        assert "Choose how many" in person.card.inner_text()
    person.press("Continue")
    assert "That is all" in person.card.inner_text()


@pytest.mark.slow
def test_a_failed_command_keeps_its_card(start, screenshot):
    person = start("replies")
    person.type("db.teas.insertOne({ _id: 1 })")
    person.press("Run line 1")
    assert "duplicate key" in person.card.inner_text()
    screenshot(person, "failure")
    person.press("Continue anyway")
    assert person.page.locator("#card-1 .card-fold button").get_attribute("class") == "failed"
    person.press("Undo")
    assert "Add the first tea" in person.card.inner_text() and "duplicate key" not in person.card.inner_text()


@pytest.mark.slow
def test_a_phone_scrolls_after_every_press(start, screenshot):
    """Safari does not focus a button that is tapped."""
    person = start("replies", width=390, height=740)
    for name in ("Run line 1", "Run line 2", "Continue", "Run line 3"):
        person.button(name).evaluate("button => button.click()")
        person.wait()
        assert person.sees(person.card.locator(".line :is(button, summary):visible, [data-card=continue]").last)
    assert person.sees(person.card.get_by_role("group", name="Reply to line 3"))
    screenshot(person, "phone")


@pytest.mark.slow
def test_giving_up_shows_the_solution(start, screenshot):
    person = start()
    for summary in ("Stuck?", "Give up this step"):
        person.page.get_by_text(summary, exact=True).click()
    person.press("Yes, give up")
    assert "insertOne" in person.card.inner_text() and "What does it sell? tea" in person.card.inner_text()
    screenshot(person, "given-up")


@pytest.mark.slow
def test_a_long_card_keeps_its_button_in_view(start):
    person = start("long", reduced_motion="reduce")
    assert not person.sees(person.card) and person.sees(person.button("Continue"))


@pytest.mark.slow
def test_the_demo_turns_the_cards(start):
    person = start("first?mode=demo", reduced_motion="reduce")
    seen = []
    while person.button("Continue").count() and len(seen) < 20:
        seen += person.card.all_inner_texts() or [""]
        person.button("Continue").press("Enter")
        person.wait()
    for text in (
        "Welcome",
        "It sells tea",
        "Add the first",
        "Watch the",
        "What happened",
        "What does it sell",
    ):
        assert text in "".join(seen)


@pytest.mark.slow
def test_without_scripts(start):
    person = start(java_script_enabled=False)
    predict(person, "<b>")
    assert "No points were deducted" in person.text
    person.type(":answer 1 3")
    assert "What does it sell?" in person.text and "What happened" not in person.text
    person.press("Run line 2")
    assert "insertedId" in person.page.get_by_role("group", name="Reply to line 1").inner_text()
    assert person.page.locator(".comparison dd").all_inner_texts() == ["3", "3"]
