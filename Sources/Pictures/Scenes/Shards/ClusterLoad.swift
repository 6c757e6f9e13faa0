import CloudPlatform
import LabSandbox
import ShardCluster
import Wording

/// The work that all loads cause on the shards.
struct ClusterLoad: Equatable {
    /// From 0 to 1, by the name of the shard.
    let cpu: [String: Double]
    /// Queries per second.
    let offered: Double
    let answered: Double
    /// Says so if the most frequent query asks several shards.
    private var scatter: String = ""

    /// Nil without a load.
    init?(_ sandbox: Sandbox) {
        let snapshot = sandbox.platform.queriesSnapshot(in: sandbox.cluster)
        cpu = Dictionary(snapshot.shards.map { ($0.name, min($0.utilisation, 1)) }, uniquingKeysWith: max)
        offered = snapshot.queries.reduce(0) { $0 + $1.offeredRate }
        answered = snapshot.queries.reduce(0) { $0 + $1.throughput }
        if let query = snapshot.queries.max(by: { $0.offeredRate < $1.offeredRate }), query.shards >= 1.95 {
            scatter = " A typical \"\(query.name)\" query goes to \(Int(query.shards.rounded())) shards."
        }
        if offered == 0, busiest == 0 { return nil }
    }

    var busiest: Double { cpu.values.max() ?? 0 }

    /// The shards at which queries are piling up.
    var overloaded: [String] { answered < 0.99 * offered ? cpu.filter { $0.value >= 0.95 }.keys.sorted() : [] }

    var overload: String? {
        guard !overloaded.isEmpty else { return nil }
        guard scatter.isEmpty else { return "\(listed(overloaded)) cannot keep up." + scatter }
        let rates = [answered, offered].map { Figure.whole(Int($0.rounded())) }
        return "\(listed(overloaded)) cannot keep up: only \(rates[0]) of \(rates[1]) queries per second are answered."
    }

    var level: Level {
        Level(
            "CPU of the busiest shard", (100 * busiest).rounded(), unit: "%", isFailing: !overloaded.isEmpty,
            measure: "cpu")
    }
}
