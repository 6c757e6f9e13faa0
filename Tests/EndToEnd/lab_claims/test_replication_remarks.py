"""The replication labs remark on answers that pass but have a weakness."""

import pytest
from support.paths import ROOT

CREDIT = (
    "credit = m => db.accounts.updateOne({ _id: m.account, applied: { $ne: m.payment } }, "
    "{ $inc: { balance: m.amount }, $push: { applied: m.payment } })"
)
LOOP = "for (const m of db.inbox.find().toArray()) { credit(m); db.inbox.deleteOne({ _id: m._id }) }"


@pytest.fixture
def ending(program):
    def ending(lab, step, *lines):
        script = "\n".join([*lines, ":check\n"])
        result = program.run("run", ROOT / f"labs/{lab}.md", "--seed", 1, "--step", step, "--plain", input=script)
        text = " ".join((result.stdout + result.stderr).split())
        assert "Step passed." in text
        return text.partition("Step passed.")[2]

    return ending


@pytest.mark.parametrize(("run", "has_remark"), [(LOOP, True), ("work(credit)", False)], ids=["loop", "work"])
def test_an_untested_worker_gets_a_remark(ending, run, has_remark):
    assert ("not tested" in ending("mongodb/safe-writes", 4, CREDIT, run)) == has_remark


@pytest.mark.slow
@pytest.mark.parametrize(("limit", "has_remark"), [(", $slice: -1000", True), ("", False)], ids=["latest", "all"])
def test_a_limited_list_of_ids_gets_a_remark(ending, limit, has_remark):
    credit = CREDIT.replace("{ applied: m.payment }", f"{{ applied: {{ $each: [m.payment]{limit} }} }}")
    assert ("only the latest ids" in ending("mongodb/safe-writes", 4, credit, "work(credit)")) == has_remark


@pytest.mark.slow
def test_a_resync_may_delete_the_stale_files(ending):
    text = ending("operations/maintenance", 3, "ssh db-3 'rm -rf /data/db/*; systemctl start mongod'", "sleep 120")
    assert "only while other members have all the data" in text


@pytest.mark.slow
@pytest.mark.parametrize(("priority", "has_remark"), [(0, True), (0.5, False)])
def test_a_member_that_cannot_take_over_gets_a_remark(ending, priority, has_remark):
    prefer = "conf.members.find(m => m.host.startsWith(heir)).priority = 2"
    demote = f"conf.members.findLast(m => m.priority == 1 && m.host != db.hello().primary).priority = {priority}"
    lines = ["startApp()", 'db = connect("shard-01/shop")', "conf = rs.conf()", prefer, demote, "rs.reconfig(conf)", 'wait("1m")']
    assert ("can never take over" in ending("elastic/consensus", 3, *lines)) == has_remark


@pytest.mark.slow
@pytest.mark.parametrize(("w", "has_remark"), [("2", True), ('"majority"', False)])
def test_a_number_as_the_default_write_concern_gets_a_remark(ending, w, has_remark):
    change = f"db.adminCommand({{ setDefaultRWConcern: 1, defaultWriteConcern: {{ w: {w} }} }})"
    text = ending("patterns/cap", 2, change, ":answer 2 2")
    assert ("no longer a majority once the set grows" in text) == has_remark


@pytest.mark.slow
@pytest.mark.parametrize(("preference", "has_remark"), [("primaryPreferred", True), ("nearest", False)])
def test_a_plan_that_prefers_the_primary_gets_a_remark(ending, preference, has_remark):
    plan = f'reads("plan", {{ readPreference: "{preference}" }})'
    text = ending("patterns/cap", 4, plan, 'reads("sale", { readConcern: "linearizable" })', ":answer 2 1")
    assert ("the plan gets slow" in text) == has_remark
