"""Plays a scenario on a cluster through pymongo. The same code talks to the real server and to the sandbox."""

import concurrent.futures
import time

import pymongo
from real_cluster import connect

UNTIL_ATTEMPTS = 600
LONG_COMMANDS = {"moveChunk", "moveRange", "movePrimary", "moveCollection", "reshardCollection", "unshardCollection"}


class Player:
    """`shard_ports` has the port of each shard's primary. With `skips_time`, the sandbox's clock is advanced instead of sleeping."""

    def __init__(self, port, shard_ports, skips_time=False):
        self.port, self.shard_ports, self.skips_time = port, shard_ports, skips_time

    def play(self, scenario):
        """One answer for each step."""
        with pymongo.MongoClient("127.0.0.1", self.port, retryReads=False) as self.client:
            self.sessions = {}
            return [self.answer(step) for step in scenario.steps]

    def stop_balancer(self):
        with pymongo.MongoClient("127.0.0.1", self.port) as client:
            client.admin.command("balancerStop")

    def drop_databases(self, scenario):
        with pymongo.MongoClient("127.0.0.1", self.port) as client:
            for name in set(scenario.databases) & set(client.list_database_names()):
                client.drop_database(name)

    def answer(self, step):
        if step.kind == "placement":
            return self.placement(step.database, step.collection)
        for _ in range(UNTIL_ATTEMPTS):
            reply = self.complete(step.database, step.command)
            if not step.until or not reply["ok"] or all(reply.get(name) == value for name, value in step.until.items()):
                break
            self.skip(10) if self.skips_time else time.sleep(0.5)
        return reply

    def skip(self, seconds):
        self.client.admin.command("shardlab", "wait", arguments=[f"{seconds}s"])

    def complete(self, database, command):
        if not self.skips_time or next(iter(command)) not in LONG_COMMANDS:
            return self.run(database, command)
        with concurrent.futures.ThreadPoolExecutor() as pool:
            reply, seconds = pool.submit(self.run, database, command), 1
            while concurrent.futures.wait([reply], timeout=0.02).not_done:
                self.skip(seconds)
                seconds = min(seconds + 1, 20)
            return reply.result()

    def run(self, database, command):
        """The reply, with all documents of its cursor in the first batch."""
        command = dict(command)
        name = command.pop("lsid", None)
        if name not in self.sessions:
            self.sessions[name] = self.client.start_session(causal_consistency=False)
        send = lambda command: self.client[database].command(command, session=self.sessions[name])  # noqa: E731
        try:
            reply = send(command)
            cursor = reply.get("cursor", {})
            transaction = {field: command[field] for field in ("txnNumber", "autocommit") if "autocommit" in command}
            while cursor.get("id"):
                more = send({"getMore": cursor["id"], "collection": cursor["ns"].split(".", 1)[1]} | transaction)["cursor"]
                cursor["firstBatch"] += more["nextBatch"]
                cursor["id"] = more["id"]
            return reply
        except pymongo.errors.PyMongoError as error:
            if not getattr(error, "details", None):
                raise
            return dict(error.details)

    def placement(self, database, collection):
        config = self.client.config
        entry = config.collections.find_one({"_id": f"{database}.{collection}"}) or {}
        chunks = config.chunks.find({"uuid": entry["uuid"]}).sort("min") if entry else []
        return {
            "key": entry.get("key"),
            "chunks": [{field: chunk[field] for field in ("min", "max", "shard")} for chunk in chunks],
            "documents": {name: self.documents(name, database, collection) for name in sorted(config.shards.distinct("_id"))},
        }

    def documents(self, shard, database, collection):
        with connect(self.shard_ports[shard]) as client:
            return list(client[database][collection].find())
