"""The files and the stored work that a page's examples need, but that the page does not show."""

from collections.abc import Callable

from bson import json_util
from support.orders import orders
from support.paths import ROOT
from support.program import Program

LAB = "mongodb/documents"
FILTERS = """\
:code 2 db.orders.find({ status: "paid", total: { $gte: 60 } })
:code 3 db.orders.find({ items: "kite" })
"""
WORK = {
    "Learner 1": ':code 1 db.orders.find({ customer: "Ben" })\n' + FILTERS + ":check\n",
    "Learner 2": ":hint\n" + FILTERS + ":check\n",
    "Learner 3": ":check\n",
}


def store_work(program: Program) -> None:
    """Three learners have started a lab."""
    for learner, lines in WORK.items():
        program.run("run", LAB, "--learner", learner, input=lines)


def collect_submissions(program: Program) -> None:
    store_work(program)
    program.output("submit", "--all", "-o", "autumn")


def export_orders(program: Program) -> None:
    (program.folder / "orders.json").write_text(json_util.dumps(orders()))


def write_exam(program: Program) -> None:
    lab = program.folder / "labs/exam/midterm.md"
    lab.parent.mkdir(parents=True)
    lab.write_text((ROOT / "Tests/EndToEnd/browser/scripts/midterm.md").read_text())


PREPARATIONS: dict[str, Callable[[Program], None]] = {
    "connect/ShardKeys.md": export_orders,
    "operate/Stores.md": store_work,
    "teach/Regrading.md": write_exam,
    "teach/Verifying.md": collect_submissions,
}
