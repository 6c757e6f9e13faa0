"""Gets the real files of the bundled labs, such as haproxy.cfg, as a learner does in the terminal."""

import itertools
import json
import re

import yaml

from support.paths import ROOT
from support.program import Program


def play(program: Program, lab: str, step: int, inputs: list[str]) -> list[str]:
    """Solves the earlier steps, types the inputs, and returns the files that they print."""
    result = program.run(
        "run", lab, "--labs", ROOT / "labs", "--seed", 1, "--step", step, "--json", "--script", "-",
        input="".join(f"{line}\n" for line in inputs))
    assert result.returncode in (0, 1), result.stdout[-2000:] + result.stderr
    records = map(json.loads, result.stdout.splitlines())
    return [record["text"] for record in records if record["type"] == "file"]


def solved_file(program: Program, lab: str, step: int, name: str) -> str:
    """The file that the step's first solution leaves. The step must not be the lab's last."""
    [text] = play(program, lab, step + 1, [f":file {step} {name}"])
    return text


def files_after(program: Program, lab: str, step: int, name: str, answers: list[str]) -> list[str]:
    """One file for each answer, which is a try or a command. Each starts from the step's beginning."""
    texts = play(program, lab, step, [line for answer in answers for line in (answer, f":file {name}", ":restart")])
    assert len(texts) == len(answers)
    return texts


def every_try(lab: str, step: int) -> list[str]:
    """All combinations of the step's controls, with sliders at their ends."""

    def values(control: dict) -> list[str]:
        if "slider" in control:
            return [control["slider"]["min"], control["slider"]["max"]]
        return [option["value"] for option in control["choice"]] if "choice" in control else ["false", "true"]

    text = re.split(r"^## ", (ROOT / f"labs/{lab}.md").read_text(), flags=re.MULTILINE)[step]
    block = re.search(r"^```controls\n(.*?)^```", text, re.DOTALL | re.MULTILINE)[1]
    controls = yaml.load(block, yaml.BaseLoader)["settings"]
    settings = [[f"{control['name']}={value}" for value in values(control)] for control in controls]
    return [":try " + " ".join(combination) for combination in itertools.product(*settings)]
