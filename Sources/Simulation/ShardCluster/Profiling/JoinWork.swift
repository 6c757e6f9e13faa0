import BSON
import QueryLanguage
import ShardStorage
import SimKernel

/// What the joins of one pipeline would cost a server.
///
/// Running all their queries could take quadratic time, so in a large join most count like the last one that was run.
final class JoinWork {
    private typealias Search = (name: Namespace, source: ReadSource, query: FindQuery, statistics: [ReadStatistics])

    /// A copy on which the queries run, and which counts their index uses.
    private(set) var cluster: Cluster
    private(set) var total: ReadStatistics = ReadStatistics()
    private var nanoseconds: Int64 = 0
    private let request: CommandRequest

    /// The work units for running a stage's first queries. Each further query adds one.
    private static let initialUnits: Int = 5_000
    private static let planningUnits: Int = 20
    /// The server's `internalQueryCollectionMaxNoOfDocumentsToChooseHashJoin`.
    private static let maxHashedDocuments: Int = 10_000

    /// Nil if the pipeline cannot have a join.
    init?(of pipeline: Pipeline, in cluster: Cluster, _ request: CommandRequest) {
        let mayJoin = pipeline.stages.contains {
            switch $0 {
            case .lookup, .graphLookup, .unionWith, .facet: true
            default: false
            }
        }
        guard mayJoin else { return nil }
        self.cluster = cluster
        self.request = request
    }

    var cost: Micros { nanoseconds / 1_000 }

    func observer(of collection: String, _ kind: JoinQuery.Kind) -> JoinQuery.Observer {
        let name = Namespace(request.database, collection)
        let hasOnePlan =
            kind == .pushedDown && cluster.shardKey(of: name) == nil && !cluster.catalog.views.contains(name)
        var units = Self.initialUnits
        var last: Search?
        let noteAccesses = cluster.accessObserver(of: collection, request)
        return { [self] query in
            noteAccesses?(query)
            if !hasOnePlan { cluster.sample(join: query, on: name, request) }
            let isPlanned = hasOnePlan && last != nil
            if isPlanned, let part = last?.source.parts.first, case .scan? = part.plan?.route,
                part.stored.count <= Self.maxHashedDocuments
            {
                return
            }
            units += 1
            // The stage itself reports the errors of its query.
            if units > 0, let search = try? run(query(), on: name, &units) { last = search }
            guard let last else { return }
            if !isPlanned { cluster.recordIndexUse(of: last.name, last.source, last.query) }
            nanoseconds += Int64(last.statistics.reduce(0) { max($0, $1.documentsExamined) }) * DocumentCosts.examined
            // The server's counts leave out `$graphLookup`.
            if kind != .graph { for statistics in last.statistics { total.add(statistics) } }
        }
    }

    private func run(_ join: JoinQuery, on name: Namespace, _ units: inout Int) throws(CommandError) -> Search {
        units -= Self.planningUnits
        try WorkMeter.charge(Self.planningUnits)
        let view = cluster.resolved(name)
        let filter = try cluster.pipeline(view.stages + [["$match": .document(join.filter)]], join.constants)
            .leadingFilter
        let matcher = try Matcher(filter, constants: join.constants)
        var query = join.pipeline?.query(matcher, hint: nil) ?? FindQuery(matcher)
        if case .limit(let count)? = join.pipeline?.afterLeadingFilter.stages.first { query.limit = count }
        var source = try cluster.source(of: view.source, for: matcher, request)
        source = try cluster.planned(source, of: view.source, for: query, read: request)
        if query.limit == nil, source.parts.allSatisfy({ if case .scan? = $0.plan?.route { true } else { false } }) {
            return (view.source, source, query, source.parts.map { ReadStatistics(documentsExamined: $0.stored.count) })
        }
        let statistics = try source.read(query, first: .max, StepBudget()).statistics
        for part in statistics { units -= max(part.keysExamined, part.documentsExamined) }
        return (view.source, source, query, statistics)
    }
}
