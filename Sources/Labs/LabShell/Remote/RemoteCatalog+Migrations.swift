package import BSON

extension RemoteCatalog {
    package struct Move: Sendable {
        package let namespace: String
        package let from: String
        package let to: String
        package let min: BSONDocument
        package let max: BSONDocument
        package var data = Amount()
        /// Milliseconds since 1970.
        package let start: Int64
        /// Nil while the migration is running.
        package var end: Int64?
        package var error: String?
    }

    /// The migrations that `config.changelog` still has: finished ones in the order of their ends, then running ones.
    package func migrations() throws(ShellError) -> [Move] {
        _ = try shardList()
        let kinds: BSONValue = ["moveChunk.start", "moveChunk.commit", "moveChunk.error", "moveChunk.from"]
        return Self.moves(in: try config("changelog", where: ["what": ["$in": kinds]], sort: ["time": 1]))
    }

    /// A shard donates one range at a time, so an entry belongs to its donor's most recently started migration.
    static func moves(in log: [BSONDocument]) -> [Move] {
        var moves: [Move] = []
        var latest: [String: Int] = [:]
        for entry in log {
            guard let details = entry["details"]?.document, let time = entry["time"]?.date,
                let namespace = entry["ns"]?.string, let from = details["from"]?.string
            else { continue }
            let (what, min): (String?, BSONDocument) = (entry["what"]?.string, details["min"]?.document ?? [:])
            if what == "moveChunk.start" {
                latest[from] = moves.count
                moves.append(
                    Move(
                        namespace: namespace, from: from, to: details["to"]?.string ?? "", min: min,
                        max: details["max"]?.document ?? [:], start: time))
                continue
            }
            guard let index = latest[from], moves[index].namespace == namespace, moves[index].min == min else {
                continue
            }
            if what == "moveChunk.commit" {
                let counts: BSONDocument = details["counts"]?.document ?? [:]
                moves[index].data = Amount(documents: counts["cloned"].count, bytes: counts["clonedBytes"].count)
                (moves[index].end, moves[index].error) = (time, nil)
            } else if moves[index].end == nil || moves[index].error != nil, details["note"]?.string != "success" {
                moves[index].end = time
                moves[index].error = details["errmsg"]?.string ?? moves[index].error ?? "aborted"
            }
        }
        let running: [Move] = latest.values.sorted().map { moves[$0] }.filter { $0.end == nil }
        return moves.filter { $0.end != nil }.sorted { $0.end ?? 0 < $1.end ?? 0 } + running
    }
}
