"""Fixtures for a module whose `learner` needs other labs than the bundled ones. It assigns one to `learner_site`."""

import pytest
from support.program import Program

from .samples import serve, write_lab


def site_with(**labs: str):
    """A server for the module's tests. Each text is a lab of the topic shop: `first=LAB` is shop/first."""

    @pytest.fixture(scope="module")
    def site(program_path, tmp_path_factory):
        folder = tmp_path_factory.mktemp("site")
        for name, text in labs.items():
            write_lab(folder, text, name)
        with serve(Program(program_path, folder)) as server:
            yield server

    return site


def site_with_released_lab():
    """The server `released_site`, which several modules share."""
    return pytest.fixture(lambda released_site: released_site)
