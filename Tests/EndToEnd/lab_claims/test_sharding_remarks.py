"""The sharding labs remark on answers that pass but have a price, and draw the query on which a key fails."""

import pytest
from support.paths import ROOT

SHARD_PROFILES = """
sh.addShardToZone("shard-03", "EU")
db.profiles.createIndex({ country: 1, customer: 1 })
sh.shardCollection("shop.profiles", { country: 1, customer: 1 })
const pin = (from, to) =>
  sh.updateZoneKeyRange("shop.profiles", { country: from, customer: MinKey() }, { country: to, customer: MaxKey() }, "EU")
"""
FROM_THE_START = """
sh.updateZoneKeyRange("shop.profiles", { country: MinKey(), customer: MinKey() }, { country: "JP", customer: MinKey() }, "EU")
"""


@pytest.fixture
def play(program):
    def play(lab, step, *lines):
        script = "\n".join(lines) + "\n"
        result = program.run("run", ROOT / f"labs/mongodb/{lab}.md", "--seed", 1, "--step", step, "--plain", input=script)
        return " ".join((result.stdout + result.stderr).split())

    return play


@pytest.mark.parametrize(
    ("zones", "remark"),
    [
        pytest.param(FROM_THE_START, "such as Brazil (BR), China (CN), Egypt (EG), India (IN).", marks=pytest.mark.slow),
        ('pin("DE", "EZ"); pin("FR", "FR")', "such as Egypt (EG)."),
        pytest.param('pin("DE", "DE"); pin("FR", "FR")', None, marks=pytest.mark.slow),
    ],
    ids=["from MinKey", "two wide ranges", "each country"],
)
def test_a_wide_zone_gets_a_remark(play, zones, remark):
    text = play("shard-keys", 5, SHARD_PROFILES, zones, 'wait("2m")', ":check")
    assert "holds all 600 German and French profiles" in text
    assert remark in text if remark else "also pins" not in text


@pytest.mark.slow
@pytest.mark.parametrize(("target", "has_remark"), [("second", True), ('"shard-01"', False)])
def test_a_primary_on_the_shard_that_leaves_next_gets_a_remark(play, target, has_remark):
    move = f'db.adminCommand({{ movePrimary: "post", to: {target} }})'
    text = play("removing-a-shard", 3, move, "db.adminCommand({ removeShard: old })", ":check")
    assert "You could now shut down" in text
    assert ("the same data has to move again" in text) == has_remark
    assert ("A colleague will run" in text) == has_remark


@pytest.mark.slow
def test_a_failed_key_shows_the_query_that_asks_every_shard(play):
    reshard = 'sh.reshardCollection("shop.positions", { route: 1, time: "hashed" })'
    text = play("shard-keys", 6, reshard, ":check", ":scene check")
    assert "route = 22" in text
    assert "3 of 3" in text
