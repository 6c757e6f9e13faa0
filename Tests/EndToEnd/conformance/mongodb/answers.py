"""Turns an answer into the form that is compared.

Values, the types of numbers, error codes, messages and labels are compared, and so is the order of fields in stored
documents. What varies between two runs of a real server is removed: times, generated IDs, addresses, and the order of
results that no sort determines. `explain` is reduced to the fields in PLAN_FIELDS; that of an aggregation to the
targeted shards and the names of the stages in each part.
"""

import collections
import datetime
import json
import re
import zlib

import bson

# Cluster times, and a token that only routers read.
IGNORED_FIELDS = {
    "$clusterTime",
    "operationTime",
    "lastCommittedOpTime",
    "$topologyTime",
    "$configTime",
    "recoveryToken",
}
DURATIONS = {"millis"}
MAX_TEXT_LENGTH = 100_000
GENERATED_TYPES = (bson.ObjectId, bson.Timestamp, bson.Binary, datetime.datetime)
GENERATED_TEXTS = [
    (re.compile(r"[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}( - [\w+/]{43}=( - [^ ]*){0,2})?"), "<UUID>"),
    (re.compile(r"\b[0-9a-f]{24}\b"), "<ObjectId>"),
    (re.compile(r"(?<=failing to target a host in the shard )\S+"), "<any shard>"),
    (re.compile(r"Timestamp\(\d+, \d+\)"), "<Timestamp>"),
    (re.compile(r"(127\.0\.0\.1|[\w.-]+\.shardlab\.test):\d+"), "<host>"),
]
# Resharding samples a large collection at random.
SAMPLED_COUNT = re.compile(r"(?<=it can only make )\d+")
PLAN_FIELDS = {
    *(
        "queryPlanner",
        "winningPlan",
        "executionStats",
        "executionStages",
        "shards",
        "shardName",
        "inputStage",
        "inputStages",
    ),
    *("stage", "indexName", "direction", "indexBounds", "sortPattern", "limitAmount", "skipAmount"),
}
# Compared for the whole plan and for each shard.
TOTALS = {"nReturned", "totalKeysExamined", "totalDocsExamined"}
# Compared for the stage that has them.
FIGURES = {"nCounted", "nSkipped", "nMatched", "nWouldModify", "nWouldUpsert", "nWouldDelete"}


def comparable(step, answer):
    if step.kind == "placement":
        documents = {shard: sorted(map(text, documents)) for shard, documents in answer["documents"].items()}
        return {"key": text(answer["key"]), "chunks": list(map(text, answer["chunks"])), "documents": documents}
    reply = {name: value for name, value in answer.items() if name not in IGNORED_FIELDS}
    if step.command is None:
        return reply
    if step.kind == "types":
        return {"ok": reply.pop("ok")} | types(reply)
    if step.kind == "setup":
        return {"succeeded": bool(reply["ok"]) and "writeErrors" not in reply}
    if step.kind == "code":
        return {"ok": reply["ok"], "code": reply.get("code")}
    if step.kind == "outline":
        outcome = {name: reply.get(name) for name in ("ok", "code", "errmsg")}
        outcome["errmsg"] = SAMPLED_COUNT.sub("<count>", outcome["errmsg"] or "")
        return masked(outcome | {"fields": sorted(reply) if reply["ok"] else []})
    if "explain" in step.command and reply["ok"]:
        if step.kind == "targets":
            return targeted_shards(reply)
        return masked(pipeline_split(reply) if is_aggregation(step.command) else plan(reply))
    if "cursor" in reply:
        # The order of fields is significant in a stored document, but not in one that the server generates.
        is_stored = step.database != "config" and ("find" in step.command or "aggregate" in step.command)
        documents = [text(document, sort_keys=not is_stored) for document in reply["cursor"]["firstBatch"]]
        reply["cursor"] = reply["cursor"] | {"firstBatch": documents if is_sorted(step.command) else sorted(documents)}
    if reply.get("value"):
        reply["value"] = text(reply["value"])
    for unordered in {"values", "retriedStmtIds"} & set(reply):
        reply[unordered] = sorted(map(text, reply[unordered]))
    return masked(reply)


def comparable_pair(step, answers):
    server, sandbox = (comparable(step, answer) for answer in answers)
    if step.kind != "types":
        return server, sandbox
    shared = [path for path in server if path in sandbox]
    assert len(shared) > 1, f"{step.line}: the replies have no fields in common: {answers}"
    return {path: server[path] for path in shared}, {path: sandbox[path] for path in shared}


def types(reply):
    """The types at each path. The elements of an array share a path."""
    found = collections.defaultdict(set)

    def visit(value, path):
        if isinstance(value, dict):
            for name, inner in value.items():
                visit(inner, [*path, masked(name)])
        elif isinstance(value, list):
            for inner in value:
                visit(inner, path)
        else:
            found[".".join(path)].add(type(value).__name__)

    visit(reply, [])
    return found


def is_sorted(command):
    return "sort" in command or any("$sort" in stage for stage in command.get("pipeline", []))


def is_aggregation(command):
    return "aggregate" in command or "aggregate" in command["explain"]


def pipeline_split(reply):
    parts = {part: [name for (name,) in stages] for part, stages in (reply.get("splitPipeline") or {}).items()}
    merger = {name: reply.get(name) for name in ("mergeType", "mergeShardId")}
    return targeted_shards(reply) | parts | merger | {"plans": sorted(reply.keys() & {"queryPlanner", "executionStats"})}


def targeted_shards(reply):
    if "shards" in reply:
        return {"shards": sorted(reply["shards"])}
    return {
        "shards": sorted(
            shard["shardName"] for shard in reply.get("queryPlanner", {}).get("winningPlan", {}).get("shards", [])
        )
    }


def plan(node):
    if isinstance(node, list):
        return [plan(inner) for inner in node]
    names = PLAN_FIELDS | FIGURES | (TOTALS if "totalKeysExamined" in node else set())
    result = {}
    for name, value in node.items():
        if name == "shards":
            result[name] = {shard["shardName"]: plan(shard) for shard in value}
        elif name in ("indexBounds", "sortPattern"):
            result[name] = text(value)
        elif name in names:
            result[name] = (
                plan(value) if isinstance(value, dict | list) else int(value) if isinstance(value, int) else value
            )
    return result


def text(value, sort_keys=False):
    return json.dumps(masked(value), sort_keys=sort_keys, ensure_ascii=False).replace('"', "'")


def masked(value):
    """Plain data in which 1, 1.0, Long(1) and true all differ."""
    if isinstance(value, dict):
        return {masked(name): "<duration>" if name in DURATIONS else masked(inner) for name, inner in value.items()}
    if isinstance(value, list):
        return [masked(inner) for inner in value]
    if isinstance(value, GENERATED_TYPES) and not is_given(value):
        return f"<{type(value).__name__}>"
    if isinstance(value, str) and len(value) > MAX_TEXT_LENGTH:
        return f"<{len(value)} characters, CRC {zlib.crc32(value.encode())}>"
    if isinstance(value, str):
        for pattern, mask in GENERATED_TEXTS:
            value = pattern.sub(mask, value)
        return value
    return value if value is None or type(value) is int else repr(value)


def is_given(value):
    """Scenarios use dates before 2020, so that they can be distinguished from those of a server's clock."""
    return isinstance(value, datetime.datetime) and value.year < 2020


def differences(server, sandbox, path=""):
    """The places where two comparable answers differ, each as its path and the two values."""
    if isinstance(server, dict) and isinstance(sandbox, dict) and server.get("stage") == sandbox.get("stage"):
        for name in server | sandbox:
            yield from differences(server.get(name, "(missing)"), sandbox.get(name, "(missing)"), f"{path}.{name}")
    elif isinstance(server, list) and isinstance(sandbox, list) and len(server) == len(sandbox):
        for index, pair in enumerate(zip(server, sandbox)):
            yield from differences(*pair, f"{path}.{index}")
    elif server != sandbox:
        yield path.lstrip("."), server, sandbox
