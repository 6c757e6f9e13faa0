"""Reads a scenario: one step per line, with commands in Extended JSON.

    shop {"count":"items"}                  the whole reply is compared
    shop ~ {"collStats":"items"}            only ok, code, errmsg and the names of the fields
    shop ? {"collStats":"items"}            only ok and code
    shop % {"collStats":"items"}            only the types of the fields that both replies have
    shop @ {"explain":{"find":"items"}}     only the targeted shards
    shop ! {"insert":"items",…}             setup: it must succeed, and is not counted
    placement shop.items                    the chunks, and the documents on each shard, orphans included
    chunks shop.items {"jumbo":true}        how many of the collection's entries in config.chunks match
    spread shop.items {"n":1}               how many shards the query targets, and how many return documents
    balance                                 runs the balancer until it changes no more chunks, then stops it
    shard-01/admin % {"serverStatus":1}     sent to the shard's primary instead of the router
    until {"state":"completed"} admin {…}   repeated until the reply has these fields; the last reply is compared
    login NAME                              later steps are sent by this user of admin, whose password is "secret"
    stop shard-02                           kills the shard's only member
    # known: REASON                         the next step is known to differ
    exclusive                               the scenario changes or lists the whole cluster, so it gets its own
    replica set                             it gets a replica set of one member instead, without routers

`"lsid":"a"` names a session. `{"$range":[0,200,{"n":"$i"}]}` is an array of 200 documents, with the index for "$i".
In these, `{"$cycle":["a","b"]}` takes its values in turn, and `{"$scatter":500}` is the index times 7919, modulo 500.
`{"$repeat":["x",1000]}` is a string of 1,000 characters.
A scenario starts on three shards with the balancer stopped. It uses its own databases, and creates each with
`enableSharding` and a `primaryShard`, because the server's own choice varies.
A scenario with `login` has access control, and begins as "root". One with `login` or `stop` is exclusive.
"""

import dataclasses
import re

from bson import Int64, json_util

SHARDS = 3
SHARD_NAMES = [f"shard-{number:02}" for number in range(1, SHARDS + 1)]
COMMAND = re.compile(
    r"(?:until (?P<until>\{.*?\}) )?(?:(?P<shard>shard-\d+)/)?(?P<database>[^\s{]+) "
    r"(?:(?P<mark>[~?!@%]) )?(?P<command>\{.*\})"
)
KINDS = {None: "reply", "~": "outline", "?": "code", "!": "setup", "@": "targets", "%": "types"}


@dataclasses.dataclass
class Step:
    line: str
    kind: str
    database: str
    command: dict | None = None
    collection: str | None = None
    filter: dict | None = None
    shard: str | None = None
    until: dict | None = None
    user: str | None = None
    known: str | None = None


class Scenario:
    def __init__(self, name, text):
        self.name, self.steps, self.is_exclusive = name, [], False
        self.shards = SHARDS
        known = None
        for number, line in enumerate(text.splitlines(), 1):
            if line.startswith("# known: "):
                known = line.removeprefix("# known: ")
            elif line == "exclusive":
                self.is_exclusive = True
            elif line == "replica set":
                self.shards = 0
            elif line and not line.startswith("#"):
                try:
                    self.steps.append(dataclasses.replace(parse_step(line), known=known))
                except ValueError as error:
                    raise ValueError(f"{name}:{number}: {error}") from None
                known = None
        kinds = {step.kind for step in self.steps}
        self.has_logins, self.stops_shards = "login" in kinds, "stop" in kinds
        self.is_exclusive |= self.shards > 0 and (self.has_logins or self.stops_shards)

    @property
    def databases(self):
        names = {step.database for step in self.steps} | {
            (step.command or {}).get("enableSharding") for step in self.steps
        }
        return sorted(names - {None, "admin", "config", "local"})


def parse_step(line):
    if match := re.fullmatch(r"placement ([^\s.]+)\.(\S+)", line):
        return Step(line, "placement", match[1], collection=match[2])
    if match := re.fullmatch(r"(chunks|spread) ([^\s.{]+)\.(\S+) (\{.*\})", line):
        return Step(line, match[1], match[2], collection=match[3], filter=json_util.loads(match[4]))
    if line == "balance":
        return Step(line, "balance", "admin")
    if match := re.fullmatch(r"login (\w+)", line):
        return Step(line, "login", "admin", user=match[1])
    if match := re.fullmatch(r"stop (shard-\d+)", line):
        return Step(line, "stop", "admin", shard=match[1])
    match = COMMAND.fullmatch(line)
    if not match:
        raise ValueError("not a valid step")
    command = expanded(json_util.loads(match["command"]))
    if isinstance(command.get("txnNumber"), int):
        command["txnNumber"] = Int64(command["txnNumber"])
    until = match["until"] and json_util.loads(match["until"])
    return Step(line, KINDS[match["mark"]], match["database"], command, shard=match["shard"], until=until)


def expanded(value, index=None):
    if isinstance(value, dict):
        match value:
            case {"$range": [int(start), int(end), (dict() | "$i") as template]}:
                return [expanded(template, index) for index in range(start, end)]
            case {"$repeat": [str(text), int(count)]}:
                return text * count
            case {"$cycle": list(values)}:
                return expanded(values[index % len(values)], index)
            case {"$scatter": int(count)}:
                return index * 7919 % count
        return {key: expanded(inner, index) for key, inner in value.items()}
    if isinstance(value, list):
        return [expanded(inner, index) for inner in value]
    return index if index is not None and value == "$i" else value
