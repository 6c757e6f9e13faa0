import BSON
import QueryLanguage
import ShardStorage
import SimKernel

/// Runs the queries of one pipeline's joins, and counts their work.
final class JoinWork {
    /// A copy on which the queries run, and which counts their index uses.
    fileprivate(set) var cluster: Cluster
    fileprivate(set) var total: ReadStatistics = ReadStatistics()
    fileprivate(set) var hasRun: Bool = false
    fileprivate var nanoseconds: Int64 = 0
    fileprivate let request: CommandRequest

    init(in cluster: Cluster, _ request: CommandRequest) {
        self.cluster = cluster
        self.request = request
    }

    var cost: Micros { nanoseconds / 1_000 }

    func open(_ collection: String, _ kind: JoinQuery.Kind) -> any JoinedCollection {
        StageQueries(on: Namespace(request.database, collection), kind, self)
    }
}

/// The queries of one stage. Those that a large join saves count like the average of those that it has run.
private final class StageQueries: JoinedCollection {
    private let name: Namespace
    private let kind: JoinQuery.Kind
    private let work: JoinWork
    /// Whether the server plans the join once, and not for each document.
    private let hasOnePlan: Bool
    private var last: (name: Namespace, source: ReadSource, query: FindQuery)?
    private var queries: Int = 0
    private var examined: ReadStatistics = ReadStatistics()
    /// The documents that the slowest shard of each query has examined.
    private var awaited: Int = 0

    /// A stage runs its queries for at least this many keys and documents.
    private static let minUnits: Int = 50_000
    private static let planningUnits: Int = 20
    /// The server's `internalQueryCollectionMaxNoOfDocumentsToChooseHashJoin`.
    private static let maxHashedDocuments: Int = 10_000

    init(on name: Namespace, _ kind: JoinQuery.Kind, _ work: JoinWork) {
        self.name = name
        self.kind = kind
        self.work = work
        let outer = (try? work.request.namespace()).map { work.cluster.resolved($0).source } ?? name
        hasOnePlan =
            kind == .pushedDown && !work.cluster.catalog.views.contains(name)
            && [name, outer].allSatisfy { work.cluster.shardKey(of: $0) == nil }
    }

    func results(of join: JoinQuery) throws(CommandError) -> [BSONDocument] {
        try WorkMeter.charge(Self.planningUnits)
        work.hasRun = true
        let constants = join.environment.constants
        let view = work.cluster.resolved(name)
        var pipeline = join.pipeline
        if view.source != name { pipeline = try pipeline.following(work.cluster.pipeline(view.stages, constants)) }
        let split = try PipelineQuery(pipeline, hint: nil, constants)
        var source = try work.cluster.source(of: view.source, for: split.query.matcher, work.request)
        source.takesShortcuts = false
        source = try work.cluster.planned(source, of: view.source, for: split.query, read: work.request)
        last = (view.source, source, split.query)
        if !hasOnePlan { work.cluster.sample(join: { join }, on: name, work.request) }
        if !hasOnePlan || queries == 0 { work.cluster.recordIndexUse(of: view.source, source, split.query) }
        let outcome = try split.run(on: source, join.environment, maxBytes: .max)
        var own = ReadStatistics()
        for part in outcome.statistics { own.add(part) }
        let slowest = outcome.statistics.reduce(0) { max($0, $1.documentsExamined) }
        queries += 1
        examined.add(own)
        awaited += slowest
        charge(own, slowest: slowest)
        return outcome.results
    }

    var isWorthReading: Bool {
        guard let last, queries > 0 else { return false }
        // A measured request must not omit queries that find other documents.
        let planning = work.cluster.accessLog == nil ? queries * Self.planningUnits : 0
        let units = planning + max(examined.keysExamined, examined.documentsExamined)
        guard units > Self.minUnits else { return isHashJoin }
        return units > work.cluster.shards.reduce(0) { $0 + ($1.collections[last.name]?.count ?? 0) }
    }

    private var isHashJoin: Bool {
        guard hasOnePlan, let part = last?.source.parts.first, case .scan? = part.plan?.route else { return false }
        return part.stored.count <= Self.maxHashedDocuments
    }

    func allDocuments(_ budget: StepBudget) throws(CommandError) -> [BSONDocument] {
        let all = Matcher(root: .always, constants: .comparing(by: last?.query.matcher.collation ?? .simple))
        // A server would not read the whole collection.
        var copy = work.cluster
        copy.accessLog = nil
        let source = try copy.source(of: name, for: all, work.request)
        if let obstacle = copy.running.context.obstacle { work.cluster.running.context.block(on: obstacle) }
        let generated = try source.requireAffordable(FindQuery(.all), need: .all, budget)
        try budget.requireMemory(documents: generated.count, bytes: generated.bytes)
        var documents: [BSONDocument] = []
        try source.forEach(FindQuery(.all), budget) { (_, document, _) throws(CommandError) in
            try budget.hold(document)
            documents.append(document)
            return true
        }
        return documents
    }

    func countSaved(_ query: () throws(CommandError) -> JoinQuery) {
        guard let last, !isHashJoin else { return }
        if !hasOnePlan {
            work.cluster.sample(join: query, on: name, work.request)
            work.cluster.recordIndexUse(of: last.name, last.source, last.query)
        }
        var average = ReadStatistics()
        average.keysExamined = examined.keysExamined / queries
        average.documentsExamined = examined.documentsExamined / queries
        charge(average, slowest: awaited / queries)
    }

    private func charge(_ statistics: ReadStatistics, slowest: Int) {
        work.nanoseconds += Int64(slowest) * DocumentCosts.examined
        // The server's counts leave out `$graphLookup`.
        if kind != .graph { work.total.add(statistics) }
    }
}
