import BSON
import CloudPlatform
package import LabSandbox
import ShardCluster
import Wording

/// The queries of loads: which shards each one asks, how much it reads, and whose work fills each shard.
package struct QueriesScene: Scene {
    package static let kind = "queries"
    package static let title = "Queries"
    package static let keywords = ["queries:", "load.queries", "load.rate", "$$doc."]

    typealias Query = QueriesSnapshot.Query

    let queries: [Query]
    let shards: [QueriesSnapshot.Shard]
    /// The positions of the queries in focus.
    let focused: [Int]
    /// A query takes its colour from its position here, so it keeps it when others start or stop.
    let history: [String]
    let hidesPlans: Bool

    package static func subjects(in sandbox: Sandbox) -> [String] { sandbox.platform.queryNames }

    package init(_ sandbox: Sandbox, focus: Focus) {
        let snapshot = sandbox.platform.queriesSnapshot(in: sandbox.cluster)
        queries = snapshot.queries
        shards = snapshot.shards
        history = sandbox.platform.queryHistory
        hidesPlans = focus.hidesPlans
        focused = focus.select(Array(snapshot.queries.indices)) { snapshot.queries[$0].name }
    }

    package var extraParts: [String] { [Focus.noPlans] }

    package func draw(on canvas: Canvas, target: Self?) {
        guard !queries.isEmpty else { return canvas.placeholder(caption) }
        QueriesDrawing(self, on: canvas).draw()
    }

    private var busiest: Double { shards.map(\.utilisation).max() ?? 0 }
    private var throughput: Double { queries.reduce(0) { $0 + $1.throughput } }
    private var offered: Double { queries.reduce(0) { $0 + $1.offeredRate } }
    private var isFallingBehind: Bool { throughput < 0.99 * offered }

    package var caption: String {
        guard let heaviest = queries.max(by: { $0.workShare < $1.workShare }) else { return "No load runs queries." }
        if let failing = queries.first(where: { $0.error != nil }), let error = failing.error {
            return "\(failing.name) is failing: \(error)"
        }
        guard throughput > 0 else { return "No queries are being sent." }
        let limit = isFallingBehind ? "Only \(Figure.percent(throughput / offered)) of the queries are answered. " : ""
        if hidesPlans { return "\(limit)The busiest shard is at \(Figure.percent(busiest)) CPU." }
        guard queries.count > 1 else { return "\(limit)Documents that \(heaviest.name) examines: \(heaviest.reading)." }
        let share = heaviest.throughput / throughput
        return "\(limit)\(heaviest.name) is \(share < 0.01 ? "under 1 %" : Figure.percent(share)) of the requests, "
            + "and \(Figure.percent(heaviest.workShare)) of the work."
    }

    package var headlines: [Headline] {
        guard !queries.isEmpty else { return [] }
        let slowest = focused.compactMap { queries[$0].p95 }.max()
        return [
            Headline(Figure.percent(busiest), "Busiest shard", measure: "cpu", isDrawn: false),
            Headline(Query.text(throughput), "Queries per second", isFailure: isFallingBehind, measure: "throughput"),
            slowest.map { Headline(Figure.span(seconds: $0), "Slowest query (p95)", measure: "p95") },
        ].compactMap(\.self)
    }

    package var tables: [SceneTable] {
        let costs = queries.map { [$0.name, $0.rateText, $0.latencyText, Figure.percent($0.workShare)] }
        let plans = queries.map {
            [$0.name, "\(Query.text($0.shards)) of \(shards.count)", $0.indexText, $0.stageText, $0.reading]
        }
        let work = shards.map {
            [$0.name, $0.isDown ? "no primary" : Figure.percent($0.utilisation), largestWork(on: $0)]
        }
        if hidesPlans {
            return [
                SceneTable("Queries", columns: ["query", "rate", "p95"], rows: costs.map { $0.dropLast() }),
                SceneTable("Shards", columns: ["shard", "CPU"], rows: work.map { $0.dropLast() }),
            ]
        }
        return [
            SceneTable("Queries", columns: ["query", "rate", "p95", "share of the work"], rows: costs),
            SceneTable("Plans", columns: ["query", "shards", "index", "plan", "documents examined"], rows: plans),
            SceneTable("Shards", columns: ["shard", "CPU", "mostly for"], rows: queries.isEmpty ? [] : work),
        ]
    }

    private func largestWork(on shard: QueriesSnapshot.Shard) -> String {
        let all = zip(
            queries.map(\.name) + ["batches", shard.maintenanceName],
            shard.queries + [shard.batches, shard.maintenance])
        return all.filter { $0.1 >= 0.005 }.sorted { $0.1 > $1.1 }.prefix(3).map { "\($0) \(Figure.percent($1))" }
            .joined(separator: ", ")
    }

    package var level: Level? {
        Level("Busiest shard", busiest * 100, unit: "%", isFailing: isFallingBehind, measure: "cpu")
    }

    package var extents: [Scale: Double] { [.examined: queries.map(\.documents).max() ?? 0] }

    package func events(since earlier: Self) -> [SceneEvent] {
        var events = queries.compactMap { query -> SceneEvent? in
            guard let old = earlier.queries.first(where: { $0.name == query.name }), query.error == nil else {
                return nil
            }
            if old.plan != query.plan, !hidesPlans {
                let indexes = query.plan.indexes.isEmpty ? "a collection scan" : query.indexText
                return SceneEvent("\(query.name) now uses \(indexes), and examines \(query.reading).")
            }
            guard abs(old.shards - query.shards) >= 0.5 else { return nil }
            return SceneEvent(
                "\(query.name) now asks \(Query.text(query.shards)) of \(counted(shards.count, "shard")).")
        }
        if isFallingBehind, !earlier.isFallingBehind { events.append(SceneEvent(caption, isFailure: true)) }
        if !isFallingBehind, earlier.isFallingBehind, throughput > 0 {
            events.append(SceneEvent("All queries are answered again."))
        }
        return events
    }
}

extension QueriesSnapshot.Query {
    static func text(_ mean: Double) -> String {
        mean < 10 ? Figure.decimal(mean, places: mean < 1 ? 2 : 1) : Figure.whole(Int(mean.rounded()))
    }

    var isFallingBehind: Bool { throughput < 0.99 * offeredRate }
    var rateText: String {
        isPaused ? "paused" : (isFallingBehind ? "\(Self.text(throughput)) of " : "") + "\(Self.text(rate))/s"
    }
    var latencyText: String { error != nil ? "failing" : p95.map(Figure.span(seconds:)) ?? "-" }
    /// The two means are sampled separately, so a query can seem to return slightly more than it examines.
    var reading: String {
        let isSamplingError = documents < returned && returned <= 1.25 * documents
        return "\(Self.text(isSamplingError ? returned : documents)) to return \(Self.text(returned))"
    }
    var indexText: String { plan.indexes.isEmpty ? "no index used" : listed(plan.indexes) }
    var stageText: String { plan.stage + (plan.sortsInMemory ? ", SORT" : "") }

    /// If the name is too long, the fields without their directions, because the middle of a name can be what matters.
    func indexText(fitting width: Double) -> String {
        guard plan.indexes.count == 1, TextStyle.small.width(of: indexText) > width else { return indexText }
        return plan.indexFields.joined(separator: ", ")
    }

    var commands: [SceneCommand] {
        let database: ShellCode = "db.getSiblingDB(\(namespace.database))"
        let find: ShellCode = "EJSON.parse(\(ExtendedJSON.relaxed(.document(example))))"
        return [
            SceneCommand("Explain it", "\(database).runCommand({ explain: \(find), verbosity: \"executionStats\" })"),
            SceneCommand("Show its figures", "load.queries().find(q => q.name == \(name))"),
            SceneCommand("List the indexes", "\(database).getCollection(\(namespace.collection)).getIndexes()"),
        ]
    }
}
