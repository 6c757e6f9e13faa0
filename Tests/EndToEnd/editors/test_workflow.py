"""The GitHub Actions workflow of the docs."""

from xml.etree import ElementTree

import yaml
from support.tools import require

from .docs import example

FILE = ".github/workflows/course.yml"


def test_workflow_passes_actionlint(project):
    project.write(FILE, example("yaml", "runs-on"))
    project.run(require("actionlint"), FILE)


def test_workflow_runs_on_a_new_course(project):
    [job] = yaml.safe_load(example("yaml", "runs-on"))["jobs"].values()
    project.environment |= job["env"]
    project.run("shardlab", "new", "shop/first")
    course = "---\ntitle: A course\nlabs: [shop/first]\nmodes: [lab]\n---\n"
    project.write(f"labs/courses/{job['env']['COURSE']}.md", course)
    commands = [step["run"] for step in job["steps"] if step.get("run", "").startswith("shardlab ")]
    assert [command.split()[1] for command in commands] == ["lint", "test", "pack", "export"]
    for command in commands:
        project.run("sh", "-e", "-c", command)

    for path in (step["with"]["path"] for step in job["steps"] if "upload-artifact" in step.get("uses", "")):
        assert (project.folder / path).exists(), f"no step writes the artifact {path}"
    [report] = project.folder.rglob("*.xml")
    cases = ElementTree.parse(report).findall("testsuite/testcase")
    assert {case.get("file") for case in cases} == {"labs/shop/first.md"}
