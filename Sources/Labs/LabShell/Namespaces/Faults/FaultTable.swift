import Signatures

private func fault(
    _ name: String, _ parameters: [Parameter], _ summary: String, example: String, effect: Method.Effect = .writes
) -> Method {
    platformMethod("faults", name, parameters, effect, summary, example: example)
}

/// Nodes are named by host ("shard-01-b"), by replica set ("shard-01" or "config", meaning its current primary), or as
/// "mongos" or "client".
let faultTable = namespace(
    "faults", "Fault injection for processes, disks, clocks and the network",
    [
        fault(
            "kill", [.string("node"), .span("span").optional],
            "Kills a node or a server of traffic, as SIGKILL does. If a duration is given, it restarts afterwards.",
            example: "faults.kill(\"shard-01\")"),
        fault(
            "restart", [.string("node")], "Starts a process that is down.", example: "faults.restart(\"shard-01-a\")"),
        fault(
            "pause", [.string("node"), .span("span").optional],
            "Pauses a process as SIGSTOP does; if a duration is given, it resumes afterwards.",
            example: "faults.pause(\"shard-01-a\", \"30s\")"),
        fault(
            "slowDisk", [.string("node"), .number("factor"), .span("span").optional],
            "Slows a member's disk down by a factor.",
            example: "faults.slowDisk(\"shard-01-b\", 50, \"10m\")"),
        fault(
            "fullDisk", [.string("node"), .span("span").optional],
            "Fills a member's disk, so that it can't write.", example: "faults.fullDisk(\"shard-01-a\", \"5m\")"),
        fault(
            "clockSkew", [.string("node"), .any("offset"), .span("span").optional],
            "Sets a member's wall clock ahead, or back with a negative offset.",
            example: "faults.clockSkew(\"shard-01-a\", \"5s\", \"10m\")"),
        fault(
            "packetLoss", [.any("nodes"), .any("others"), .number("rate"), .span("span").optional],
            "Drops a fraction of the messages between two nodes or groups, in both directions.",
            example: "faults.packetLoss(\"shard-01-a\", \"shard-01-b\", 0.5, \"2m\")"),
        fault(
            "partition", [.any("nodes"), .any("others"), .span("span").optional],
            "Separates two groups of nodes.",
            example: "faults.partition([\"shard-01-a\"], [\"shard-01-b\", \"shard-01-c\"], \"1m\")"),
        fault(
            "oneWayPartition", [.any("from"), .any("to"), .span("span").optional],
            "Drops all messages from one group to the other.",
            example: "faults.oneWayPartition(\"shard-01-a\", \"shard-01-b\", \"1m\")"),
        fault(
            "isolate", [.string("node"), .span("span").optional], "Separates a node from all others.",
            example: "faults.isolate(\"shard-01-a\", \"1m\")"),
        fault(
            "loseRegion", [.string("region"), .span("span").optional], "Kills all members in a region.",
            example: "faults.loseRegion(\"EU_WEST_2\", \"10m\")"),
        fault(
            "loseConfigMajority", [.span("span").optional],
            "Kills a majority of the config servers.",
            example: "faults.loseConfigMajority(\"5m\")"),
        fault("heal", [], "Ends all partitions and packet loss.", example: "faults.heal()"),
        fault(
            "clear", [.string("node").optional],
            "Ends all faults, or those that involve one node, and restarts killed processes.", example: "faults.clear()"
        ),
        fault("list", [], "The active faults.", example: "faults.list()", effect: .reads),
    ])
