"""Command lines on simulated hosts do what they do in bash."""

import pytest
from support.hosts import HostShell

from .machines import RealMachine

pytestmark = pytest.mark.slow

PLAIN = [*"ab1.,:=@%+é", "--port", "a#", "${x}", "$x."]
SPECIAL = " ;&|<>()#*{}"
SCRIPTS = [
    "echo a; echo b && echo c # && echo d",
    "echo mongodb://a,b/c \\\n  --quiet",
    "echo one > f; echo two >> f; cat < f; cat f | grep tw; grep -iv ONE f",
    "echo a | grep b && echo skipped; echo next",
    "for x in a 'b  c'; do for y in 1 2; do echo $x-$y \"$x\"; done; done",
    "for x in a b\ndo\n  cat <<EOF\n'$x' \\$set \"\\n\" // {\n\n:check\nEOF\ndone",
    "cat <<'EOF' | grep set\n$set \\$x\nother\nEOF",
    "bash -c 'echo \"a  b\" && echo c' > both; cat both",
    "mkdir -p d/e && echo 1 > d/e/f && cd d/e && cat ../e/f && cd ../.. && ls d && rm -r d/* && ls d",
    "echo 'cd d; echo 1 > inner; exit; echo 2' > s.sh; bash s.sh; chmod +x s.sh; ./s.sh; cat d/inner",
    "rm -f missing && mkdir -p d && echo fine",
    "for n in 1 2 3 4 5 6 7 8 9 10 11; do echo $n >> n; done; tail n; tail -2 n; tail -n +10 n; tail -n 0 n",
    "cat n | grep 1 | tail --lines=1; tail -n1 < n",
    "mkdir -p m/a t && echo 1 > m/a/f && mv m/a m/b && mv m/b t && mv t/b/f t/g && ls m && ls t && cat t/g",
    "echo 2 > h && mv h t/g && mv t/* m/ && ls t && ls m && cat m/g",
]
FAILURES = [
    "mkdir d", "mkdir x/y", "rm d", "rm missing", "cat d", "ls missing", "chmod 400 missing", "bash -c 'exit 1'",
    "tail missing", "tail -n x missing", "mv missing d",
]


@pytest.fixture
def shell(program):
    with HostShell.in_lab(program, hosts=["localhost"]) as shell:
        yield shell


def random_word(rng):
    def text(pieces):
        return "".join(rng.choices(pieces, k=rng.randrange(4)))

    parts = [
        rng.choice(PLAIN),
        rng.choice(PLAIN) + "\\\n" + rng.choice(PLAIN),
        "\\" + rng.choice(SPECIAL + "'\"\\$a"),
        "'" + text([*PLAIN, *SPECIAL, '"', "\\", "`", "//", "\n"]) + "'",
        '"' + text([*PLAIN, *SPECIAL, "'", "\\\\", '\\"', "\\$", "\\a", "$ ", "//", "\\\n"]) + '"',
    ]
    return "".join(rng.sample(parts, rng.randint(1, 3)))


def test_seeded_lines_split_into_the_same_words(shell, tmp_path, rng, sample):
    bash = RealMachine(tmp_path)
    for _ in range(sample(200, 2000)):
        words = rng.choice([" ", "  ", "\t", " \\\n "]).join(random_word(rng) for _ in range(rng.randint(1, 4)))
        value = rng.choice(["", "v", "v w", " v "])
        line = f"""for x in '{value}'; do for word in first {words}; do echo "[$word]"; done; done"""
        assert shell.output(line) == bash.output(line), line


def test_scripts_print_the_same(shell, tmp_path):
    bash = RealMachine(tmp_path)
    for script in SCRIPTS:
        assert shell.output(script) == bash.output(script), script


def test_a_failure_has_the_same_message_and_skips_the_same_commands(shell, tmp_path):
    bash = RealMachine(tmp_path)
    for failure in FAILURES:
        line = f"mkdir -p d; {failure} > out && echo skipped >> out; echo next >> out"
        assert bash.output(line) in shell.error(line)
        assert shell.output("cat out") == bash.output("cat out"), line
