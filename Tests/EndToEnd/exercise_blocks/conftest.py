import pytest

from .sample import LAB, LAB_ID


@pytest.fixture(autouse=True)
def lab(program):
    file = program.folder / f"labs/{LAB_ID}.md"
    file.parent.mkdir(parents=True)
    file.write_text(LAB)
