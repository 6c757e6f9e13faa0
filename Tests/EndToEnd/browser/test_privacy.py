"""What stays in a shared browser."""

from support.writing import LAB, PATH

from .samples import serve, write_lab


def test_storage_has_no_name(browser, program):
    """Card progress survives a reload without the learner's name."""
    write_lab(program.folder, LAB.replace("\n## ", "\nWelcome.\n\n## ", 1))
    with serve(program) as server:
        person = browser.person(server.address, "Learner 07", cards=True)
        person.open(PATH)
        person.page.get_by_role("button", name="Continue").click()
        person.page.get_by_role("textbox", name="Command").fill("db.unsent")
        person.page.reload()
        stored = person.page.evaluate("JSON.stringify([localStorage, sessionStorage])")
        assert f"cards {PATH}" in stored
        assert "learner 07" not in stored.lower()
