"""`bench serve --store` leaves the database and the machine as it found them."""

import signal

import pytest
from support.postgres import PASSWORD
from support.waiting import TIMEOUT, eventually

SCHEMAS = "SELECT nspname FROM pg_namespace WHERE nspname LIKE 'shardlab_bench_%'"


@pytest.fixture
def env(url, tmp_path):
    (tmp_path / "tmp").mkdir()
    return {"TMPDIR": str(tmp_path / "tmp"), "SHARDLAB_STORE": url}


@pytest.fixture
def leftovers(postgres, url, tmp_path):
    return lambda: [*postgres.query(url, SCHEMAS), *tmp_path.glob("tmp/shardlab-bench-*")]


@pytest.mark.slow
def test_existing_data_is_unchanged(program, postgres, url, env, leftovers):
    program.solve("Ann", env=env)
    before = program.output("learners", "export", "Ann", env=env)
    options = ["--part", "moving", "--part", "campus", "--part", "database", "--divisor", "50"]
    store = url + "?options=-csearch_path%3Dpublic"
    results = {each["name"]: each for each in program.json("bench", "serve", "--store", store, *options, env=env)}
    assert program.learners("--store", url) == ["Ann"]
    assert program.output("learners", "export", "Ann", env=env) == before
    assert postgres.query(url, "SELECT COUNT(*) FROM class") == ["0"]
    assert leftovers() == []
    assert {"sqlite-campus", "postgres-campus", "postgres-server-cpu"} <= set(results)
    moved = results["move-replayed"]
    assert (moved["value"], moved["wanted"]) == (3, 3)
    assert moved["peers"][0]["value"] > 3


def test_interruption_drops_the_schema(start, postgres, url, env, leftovers):
    bench = start("bench", "serve", "--store", "env:SHARDLAB_STORE", "--part", "database", env=env)
    created = "SELECT 1 FROM pg_tables WHERE tablename = 'line'"
    eventually(lambda: bench.poll() is not None or postgres.query(url, created), "the tables", interval=0.1)
    bench.send_signal(signal.SIGTERM)
    # The server shares this standard error, so it has ended too when this returns.
    output, error = bench.communicate(timeout=TIMEOUT)
    assert PASSWORD not in output + error
    assert bench.returncode == 128 + signal.SIGTERM, error
    assert leftovers() == []


def test_refusals(program, postgres, url, env):
    assert "requires --store" in program.refusal("bench", "serve", "--part", "stores", env=env)
    assert "only be used with serve" in program.refusal("bench", "kernel", "--store", url, env=env)
    assert "absent" in program.refusal("bench", "serve", "--store", postgres.url("absent"), env=env)
