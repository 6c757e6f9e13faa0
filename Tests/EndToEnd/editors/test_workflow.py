"""Lints the workflow of Docs/Editors.md, and runs its shardlab commands on a new course."""

import shutil
from xml.etree import ElementTree

import yaml

from project import Project, example, expect

FILE = ".github/workflows/course.yml"


def check(project: Project) -> str:
    text = example("yaml", "runs-on")
    project.write(FILE, text)
    if shutil.which("actionlint"):
        project.run("actionlint", FILE)
    else:
        print("actionlint: skipped, since it is not installed. Put it on PATH, or install micromamba.")

    (job,) = yaml.safe_load(text)["jobs"].values()
    project.environment |= job["env"]
    project.run("shardlab", "new", "shop/first")
    course = "---\ntitle: A course\nlabs: [shop/first]\nmodes: [lab]\n---\n"
    project.write(f"labs/courses/{job['env']['COURSE']}.md", course)
    commands = [step["run"] for step in job["steps"] if step.get("run", "").startswith("shardlab ")]
    expect([command.split()[1] for command in commands] == ["lint", "test", "pack", "export"], f"it runs {commands}")
    for command in commands:
        project.run("sh", "-e", "-c", command)

    for path in (step["with"]["path"] for step in job["steps"] if "upload-artifact" in step.get("uses", "")):
        expect((project.folder / path).exists(), f"no step writes the artifact {path}")
    (report,) = project.folder.rglob("*.xml")
    cases = ElementTree.parse(report).findall("testsuite/testcase")
    expect({case.get("file") for case in cases} == {"labs/shop/first.md"}, "the JUnit report names other files")
    return "the workflow runs"
