import pytest
from support.learners import write_lab

from .sample import PUZZLE, PUZZLE_TEXT


@pytest.fixture(autouse=True)
def labs(program):
    write_lab(program.folder)
    (program.folder / f"labs/{PUZZLE}.md").write_text(PUZZLE_TEXT)
