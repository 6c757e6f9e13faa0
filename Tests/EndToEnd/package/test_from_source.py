"""`git clone` and `make install`, with the existing build. The installed program must not need the clone."""

import shutil

import pytest

from .using import output, solve_and_verify_a_lab


@pytest.mark.slow
def test_works_after_the_clone_is_deleted(built_clone, tmp_path):
    output("make", "--assume-old=build", "install", f"PREFIX={tmp_path}/.local", cwd=built_clone)
    shutil.rmtree(built_clone)
    environment = {"HOME": str(tmp_path), "PATH": f"{tmp_path}/.local/bin"}
    solve_and_verify_a_lab(lambda *words, input="": output(*words, input=input, cwd=tmp_path, env=environment))
