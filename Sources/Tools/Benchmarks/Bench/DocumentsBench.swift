import LabEngine
import LabFormat
import LabShell
import SystemIO

extension Benchmark {
    /// What protecting the documents adds to a step's verdicts, and to moving half the documents.
    static let documents = Benchmark(name: "documents") { () -> [BenchResult] in
        let sessions = try ["", "documents: open"].map(documentsSession)
        func measure(_ name: String, maxAdded: Double?, what: String, _ work: (inout Session) throws -> Void) throws
            -> BenchResult
        {
            let times = try sessions.map { session in
                try (0..<5).map { _ in
                    var copy = session
                    return try Stopwatch.seconds { try work(&copy) }
                }.min() ?? 0
            }
            return .time(
                name, seconds: times[0], wanted: maxAdded.map { times[1] + $0 },
                conditions: Conditions.with(
                    "50,000 stored and over 10,000,000 generated documents, \(what), best of 5"),
                peers: [BenchResult.Peer(name: "without the key", value: times[1])])
        }
        return [
            try measure("documents", maxAdded: 0.001, what: "the verdicts of a step that changed none") {
                _ = $0.currentVerdicts
            },
            try measure("documents-moved", maxAdded: nil, what: "moving 25,000 of them") {
                try $0.run(#"sh.moveRange("test.orders", "shard-02", { _id: 25000 })"#)
            },
        ]
    }

    private static func documentsSession(key: String) throws -> Session {
        let text = """
            ---
            title: Orders
            \(key)
            ---

            ```shell setup
            sh.stopBalancer()
            sh.enableSharding("test", "shard-01")
            sh.shardCollection("test.orders", { _id: 1 })
            db.orders.insertMany(Array.from({ length: 50000 }, (_, _id) => ({ _id, total: _id % 90 })))
            load.start({ namespace: "test.events", batch: 100000, thinkTime: "1s" })
            wait("15m")
            load.stop()
            wait("1m")
            ```

            ## Add an index

            ```check "There is an index"
            db.orders.getIndexes().length == 2
            ```

            """
        guard let lab = parseLab(text: text, path: "labs/bench/documents.md").lab else {
            throw PlainError("The lab of the documents benchmark is not valid.", kind: .bug)
        }
        return try Session(lab, identity: SessionIdentity(lab: lab.id, learner: "bench"))
    }
}

extension Session {
    fileprivate mutating func run(_ command: String) throws {
        for case .error(let error, _) in handle(.command(command)) {
            throw PlainError("The documents benchmark failed: \(error.text)", kind: .bug)
        }
    }
}
