import pytest

from .author import Author


@pytest.fixture
def author(program):
    return Author(program)
