"""Two courses that share labs, and a learner who joins the wrong class first."""

import pytest

from .test_exam_release import follow

pytestmark = pytest.mark.slow

SHARED_LABS = ("elastic/consensus", "mongodb/removing-a-shard")
FIRST, SECOND = "Learn sharding", "Operate a cluster"


def test_a_course_leaves_the_labs_of_another_alone(browser, shared_site, assert_accessible, screenshot):
    instructor = browser.person(shared_site.address)
    instructor.open(shared_site.instructor_link)
    page = instructor.page

    def dates(labs=SHARED_LABS):
        return [page.locator(f"[name='due-{lab}']").input_value() for lab in labs]

    def set_date(course, date):
        page.get_by_label(f"One due date for all of {course}").fill(date)

    instructor.open("/classes/1/labs")
    instructor.press("Select none")
    page.get_by_label(f"All labs of {FIRST}").check()
    for lab, day in zip(SHARED_LABS, ("02", "09")):
        page.locator(f"[name='due-{lab}']").fill(f"2090-10-{day}T18:00")
    follow(instructor, "Save")
    weekly = dates()

    page.get_by_label(f"All labs of {SECOND}").check()
    set_date(SECOND, "2090-12-04T18:00")
    follow(instructor, "Save")
    assert dates() == weekly == ["2090-10-02T18:00", "2090-10-09T18:00"]
    assert "Due Mon 2 Oct 2090, 18:00" in page.locator("[data-course=operations]").inner_text()
    screenshot(instructor, "shared-labs")
    assert_accessible(instructor, "Two courses that share labs")

    # This lab has its controls in a third course, but was assigned through the second.
    set_date("MongoDB at scale", "2091-01-08T18:00")
    assert dates(["mongodb/sharded-cluster"]) == ["2090-12-04T18:00"]
    instructor.open("/classes/1/labs")
    page.get_by_label(f"All labs of {SECOND}").click()
    follow(instructor, "Save")
    assert "This deletes the dates and rules" in instructor.text
    follow(instructor, "Save")
    assert dates() == weekly
    assert page.locator("[name=lab]:checked").count() == 6
    assert not instructor.faults


def test_a_learner_in_the_wrong_class_finds_the_right_one(browser, shared_site, assert_accessible, screenshot):
    instructor, learner = browser.person(shared_site.address), browser.person(shared_site.address)
    instructor.open(shared_site.instructor_link)
    instructor.context.request.post("/classes", form={"do": "create", "name": "Spring"})
    homework = {"do": "save", "due-mongodb/documents": "2090-10-02T18:00"}
    assert instructor.context.request.post("/classes/2/labs", form=homework).ok
    instructor.open("/classes/2")
    code = instructor.page.locator(".join-code").first.inner_text()

    learner.open("/")
    screenshot(learner, "code-first")
    assert_accessible(learner, "The code comes first")
    follow(learner, "Join My class without a code", "link")
    learner.field("Name").fill("Learner 07")
    follow(learner, "Join")
    learner.open("/labs/mongodb/documents")
    learner.type("1 + 1")
    learner.open(f"/join/{code}")
    follow(learner, "Join as Learner 07")
    assert "does not count in Spring" in learner.page.locator(".continue").inner_text()
    screenshot(learner, "continue-elsewhere")
    assert_accessible(learner, "Continue in another class")
    follow(learner, "Continue", "link")
    assert learner.page.locator("#deadline").inner_text().startswith("My class")
    screenshot(learner, "lab-elsewhere")
    assert_accessible(learner, "A lab in another class")
    follow(learner, "Open it in Spring", "link")
    assert learner.page.locator("#deadline").inner_text().startswith("Spring · Due")
    assert not learner.faults
