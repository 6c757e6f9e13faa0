"""Scripts on simulated hosts, compared with the real bash."""

import re
import subprocess

import pytest
from support.hosts import HostShell, write_files
from support.tools import require
from support.waiting import TIMEOUT

WORDS = ["one", "$A", '"$A"', "'$A'", "${B}x", '"$A-$B"', "${C:-none}", "$1", '"$@"', r"\$B"]
OPTIONS = ["-e", "+e", "-u", "-o pipefail", "-euo pipefail", "+o pipefail", "-x"]


def command(rng):
    """Only prints, or works on files in the current directory."""
    return rng.choice([
        f"echo = {rng.choice(WORDS)} {rng.choice(WORDS)}", f"echo = {rng.choice(WORDS)}", "true", "false", "cat missing",
        f"echo {rng.choice(WORDS)} | grep -q {rng.choice('ob')}", "false | grep -v x", "cat missing | tail -1",
        f"bash -c 'echo = ${{A:-unset}}; exit {rng.randrange(4)}'", "A=own bash -c 'echo = $A'",
        "echo = hidden > /dev/null 2>&1",
    ])


def commands(rng):
    parts = [rng.choice(["", "", "", "! "]) + command(rng) for _ in range(rng.randint(1, 3))]
    return parts[0] + "".join(rng.choice([" && ", " || "]) + part for part in parts[1:])


def line(rng):
    loop = rng.choice(["until grep -q y flag", "while ! grep -q y flag", "while grep -q n flag"])
    return rng.choice([
        commands(rng), commands(rng), commands(rng), f"set {rng.choice(OPTIONS)}",
        rng.choice(["A=a", "A='b  c'", "B=$A", "export A", 'export B="o $A"', "C=", "A=1 B=$A"]),
        f"echo n > flag; {loop}; do echo y > flag; {commands(rng)}; done{rng.choice(['', ' && echo = after'])}",
        f"for A in p q; do {commands(rng)}; done", "cat <<EOF\n= $A ${C:-none}\nEOF",
        f"{command(rng)} || exit {rng.choice(['', '3'])}",
    ])


def test_seeded_scripts_print_and_exit_as_in_bash(program, rng, tmp_path):
    scripts = {f"s{n}.sh": "\n".join(line(rng) for _ in range(rng.randint(2, 7))) + "\n" for n in range(60)}
    write_files(program.folder, scripts)
    write_files(tmp_path / "real", scripts)
    with HostShell.in_lab(program, hosts=["localhost"], files=list(scripts)) as shell:
        for name, text in scripts.items():
            real = subprocess.run(
                [require("bash"), name, "x", "y z"], cwd=tmp_path / "real", env={"PATH": "/usr/bin:/bin"},
                capture_output=True, text=True, timeout=TIMEOUT, check=False)
            reply = shell.type(f"docker run --rm -v .:/work mongo bash -c 'cd /work; exec bash {name} x \"y z\" > out'")
            status = re.search(r"mongo-1 exited with code (\d+)", reply.text)
            assert shell.output("cat out").splitlines() == real.stdout.splitlines(), text
            assert (int(status[1]) if status else 0) == real.returncode, text


@pytest.fixture
def shell(program):
    with HostShell.in_lab(program, hosts=["a"]) as shell:
        yield shell


def test_an_exported_variable_lasts_on_its_host_and_an_assignment_stays_javascript(shell):
    shell.output("export PORT=27001\nH = 2")
    assert shell.output("echo $PORT") == "27001"
    assert shell.output("for p in $PORT; do echo $p > $p; done; cat $PORT") == "27001"
    assert "$H is not set" in shell.error("echo $H")
    shell.output("mkdir d && mongod --port $PORT --dbpath d &\nsleep 2")
    names = "mongosh --port $PORT --quiet --eval 'Object.keys(process.env).join()'"
    assert shell.output(names) == "PORT"
    assert "not available" in shell.error("process.env")
    shell.output("ssh a")
    assert "$PORT is not set" in shell.error("echo $PORT")


@pytest.mark.parametrize("loop", ["while true; do ls; done", "until false; do sleep 300; done"])
def test_an_endless_loop_ends_at_its_limit(shell, loop):
    assert "200 rounds or 10 minutes" in shell.error(loop)
    assert shell.output("echo usable") == "usable"


@pytest.mark.parametrize("line", [
    "cat missing 2>/dev/null", "cat missing &>/dev/null", "cat missing > /dev/null 2>&1",
    "bash -c 'cat missing; mongosh --eval 1' 2> /dev/null",
])
def test_a_discarded_error_keeps_its_status(shell, line):
    assert shell.output(f"{line} || echo failed") == "failed"
    assert "No such file" in shell.error(f"{line}; cat missing 2>&1 > /dev/null")


def test_unsupported_syntax_is_named_with_its_file_and_line(shell):
    shell.output("cat > setup.sh <<'EOF'\nmkdir ran\nNOW=$(date)\nEOF")
    assert "setup.sh: line 2: Command substitution" in shell.error("bash setup.sh")
    assert shell.output("ls") == "setup.sh"
