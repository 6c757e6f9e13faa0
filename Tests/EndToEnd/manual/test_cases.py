"""The lab that Docs/write/Cases.md builds."""


def test_the_page_builds_a_lab_with_cases(followed):
    program, statuses = followed("write/Cases.md")
    assert statuses == [1, 0, 0]

    [report] = program.json("test", "web/failing", "--junit", "report.xml")
    assert report["cases"] == ["slow-server", "more-load"]
    assert {result["case"] for result in report["results"]} == set(report["cases"])
    junit = (program.folder / "report.xml").read_text()
    assert 'name="other case: Fix It: add servers: case slow-server: learner-' in junit
