import pytest

from .project import Project


@pytest.fixture
def project(program):
    return Project(program)
