import Foundation
import SystemIO

extension Benchmark {
    /// Measures `shardlab sandbox` through pymongo, and also a real cluster if `mongod` and `mongos` are on the PATH.
    static let wire = Benchmark(
        name: "wire",
        figures: {
            guard let python: String = PythonScript.interpreter(with: "pymongo") else {
                Console.printError("Skipped wire: \(PythonScript.missingLibraryMessage(for: "pymongo")).")
                return []
            }
            let program: String = try FileManager.default.destinationOfSymbolicLink(atPath: "/proc/self/exe")
            let script = PythonScript(source: WireScript.source, arguments: [program])
            guard let figures = script.output(of: python, showsErrors: true).flatMap(WireFigures.init(json:)) else {
                throw PlainError("The wire benchmark failed. Its error is above.", kind: .bug)
            }
            return figures.results
        })
}

/// What `WireScript` prints.
private struct WireFigures: Decodable {
    struct Rate: Decodable {
        let perSecond: Double
        /// The rate if the server took no time: operations per second of the client's own CPU time.
        let clientLimit: Double
        /// The CPU time of all server processes for one call.
        let serverSeconds: Double
    }

    struct Server: Decodable {
        let start: Double
        let memory: Double
        let rates: [String: Rate]
    }

    let pymongo: String
    let sandbox: Server
    let restore: Double
    let real: Server?
    /// Such as "MongoDB 8.0.23, debug build".
    let realName: String?

    init?(json: String) {
        guard let figures = try? JSONDecoder().decode(Self.self, from: Data(json.utf8)) else { return nil }
        self = figures
    }

    var results: [BenchResult] {
        [
            .time(
                "wire-start", seconds: sandbox.start, wanted: real.map { $0.start / 50 },
                conditions: conditions("two shards, from process start to the first acknowledged write"),
                peers: peers(real?.start)),
            BenchResult(
                name: "wire-memory", value: sandbox.memory, unit: "B", better: .lower,
                wanted: real.map { $0.memory / 10 }, conditions: conditions("proportional set size after that write"),
                peers: peers(real?.memory)),
            rate("wire-insert", "insert_many", "documents in batches of 1,000, hashed shard key"),
            rate("wire-find", "find_one", "by shard key"),
            cpuTime("wire-find-cpu", "find_one"),
            rate("wire-update", "update_one", "by shard key"),
            cpuTime("wire-update-cpu", "update_one"),
            .time(
                "wire-restore", seconds: restore, wanted: 0.001,
                conditions: conditions("restoring those documents after a write, round trip included")),
        ].compactMap(\.self)
    }

    /// The goal is twice the real cluster's rate, or nine tenths of the client's limit if that is less.
    private func rate(_ name: String, _ method: String, _ detail: String) -> BenchResult? {
        guard let own: Rate = sandbox.rates[method] else { return nil }
        let other: Double? = real?.rates[method]?.perSecond
        return .rate(
            name, perSecond: own.perSecond, wanted: other.map { min($0 * 2, own.clientLimit * 0.9) },
            conditions: conditions("\(method), \(detail)"),
            peers: peers(other) + [BenchResult.Peer(name: "the client's CPU time alone", value: own.clientLimit)])
    }

    private func cpuTime(_ name: String, _ method: String) -> BenchResult? {
        guard let own = sandbox.rates[method] else { return nil }
        return .time(
            name, seconds: own.serverSeconds, conditions: conditions("the server's CPU time for one \(method)"),
            peers: peers(real?.rates[method]?.serverSeconds))
    }

    private func peers(_ value: Double?) -> [BenchResult.Peer] {
        guard let value, let realName else { return [] }
        return [BenchResult.Peer(name: "\(realName), one member per shard", value: value)]
    }

    private func conditions(_ detail: String) -> String {
        Conditions.with("\(detail); pymongo \(pymongo)\(real == nil ? "; mongod or mongos is not on the PATH" : "")")
    }
}
