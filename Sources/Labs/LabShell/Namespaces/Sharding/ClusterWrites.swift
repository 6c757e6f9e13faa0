import BSON
import ShardCluster
import Signatures

let writesMethod = Method(
    "writes", [], .reads,
    "The step's last \(WriteLog.limit) write commands of the shell and of drivers, oldest first.",
    example: "cluster.writes()",
    fields: [
        "ts": "When it was sent. A driver's retry is a write of its own.",
        "command":
            "insert, update, delete, findAndModify, bulkWrite, commitTransaction, or aggregate with $out or $merge.",
        "namespace": "Null for bulkWrite and commitTransaction.",
        "writeConcern":
            "w, j and wtimeout, with the defaults applied. Null in a transaction, or if it was refused first.",
        "inTransaction": "If true, it takes effect only with a later commitTransaction.",
        "outcome": "acknowledged, unacknowledged (w: 0), timedOut, failed, or waiting for its reply.",
        "code": "The code of its first error, or null.",
        "down": "The hosts of the members that were down when it was sent, without config servers.",
        "rolledBack": "Whether a member has rolled it back since. A former primary does so when it rejoins.",
    ]
) { machine, call in
    let cluster = try machine.simulation(for: "cluster.writes", at: call.span).cluster
    let writes = cluster.writeDocuments(includingHidden: !machine.state.hidesCause)
    try machine.step(50 + writes.count, at: call.span)
    return try machine.array(writes.map { machine.value(of: .document($0), plain: true) })
}

extension Shell {
    /// Whether `cluster.writes()` lists this shell's writes. Those of setups and checks are not the learner's.
    package var logsWrites: Bool {
        get { state.logsWrites }
        set { state.logsWrites = newValue }
    }
}

extension Machine {
    var writeVisibility: WriteLog.Visibility {
        guard state.logsWrites else { return .unrecorded }
        return state.hidesCause && runsLabCode ? .checksOnly : .visible
    }
}
