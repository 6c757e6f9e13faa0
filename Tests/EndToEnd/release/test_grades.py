"""Data folders from before there were classes get the grades that 0.4.0 gave them."""

import shutil

import pytest
from support.paths import RELEASED
from support.server import Server
from support.visitor import Visitor


@pytest.mark.parametrize("version", ["0.1.0", "0.2.0"])
def test_grades_and_totals_are_the_same(program, tmp_path, version):
    (tmp_path / "data").mkdir()
    shutil.copy(RELEASED / version / "progress.sqlite", tmp_path / "data")
    options = ["--host", "127.0.0.1", "--workers", 1, "--data-dir", "data"]
    with Server(program, "serve", *options, opens_class=False) as server:
        link = program.output("learners", "link", "--instructor", "--data-dir", "data")
        grades = Visitor(server.port).sign_in(link[link.index("/me/"):].split()[0]).get("/classes/1/grades.csv")
    assert grades == (RELEASED / f"0.4.0/grades-of-{version}.csv").read_bytes().decode()
