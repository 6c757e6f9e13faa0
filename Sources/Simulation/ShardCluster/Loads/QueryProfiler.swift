import BSON
package import QueryLanguage
import ShardStorage
import SimKernel

/// Runs samples of queries on one collection through the router and the planner, without changing the cluster.
package struct QueryProfiler {
    package static let maxDocuments = 200_000
    /// With fewer values, chance would make some shards look hot.
    private static let routedValues = 400
    /// The same for the 100 ranges of analyzeShardKey.
    private static let analyzedValues: Int = 5_000
    /// The upper bound applies until the runs have examined `cheapWork` keys and documents.
    private static let plannedValues = 4...24
    private static let cheapWork = 4_000
    /// After this much work, no more runs are added for the groups of `SampleStrata`.
    private static let maxWork = 500_000

    private typealias Sample = (filter: BSONDocument, values: [BSONValue])
    private typealias Execution = (sample: Sample, shards: [ShardID])
    /// The weighted work on each shard that was asked, the documents that the client received, and the stored keys and
    /// documents that it took to find that out.
    private typealias Run = (work: [QueryProfile.Work], returned: Int, examined: Int, scansAll: Bool)

    private let cluster: Cluster
    private let name: Namespace
    private let source: ReadSource
    /// All documents in the order of `shuffled`, once a query has needed them.
    private var documents: [BSONDocument]?

    /// - Throws: BadValue (2) beyond `maxDocuments`, CommandNotSupportedOnView (166).
    package init(of name: Namespace, in cluster: Cluster) throws(CommandError) {
        try cluster.requireNoView(name)
        let parts = cluster.donors(of: name, keepingOrphans: true).map {
            ReadSource.Part(
                shard: $0.shard, stored: $0.stored,
                hidden: cluster.hiddenRanges(of: name, on: $0.shard).map(Self.joined))
        }
        guard parts.reduce(0, { $0 + cluster.ownedDocuments(of: name, on: $1.shard) }) <= Self.maxDocuments else {
            throw .badValue("\(name) is too large: a load can query at most \(Self.maxDocuments) documents.")
        }
        self.cluster = cluster
        self.name = name
        source = ReadSource(parts: parts, pattern: cluster.routingTable(of: name)?.pattern)
    }

    /// The balancer leaves hundreds of adjacent orphaned ranges, with which a scan would compare each document.
    private static func joined(_ ranges: [ShardKeyRange]) -> [ShardKeyRange] {
        var joined: [ShardKeyRange] = []
        for range in ranges.sorted(by: { $0.min < $1.min }) {
            let start = joined.last?.max == range.min ? joined.removeLast().min : range.min
            joined.append(ShardKeyRange(min: start, max: range.max))
        }
        return joined
    }

    /// - Throws: BadValue (2) if there are documents, but none has the fields that the filter refers to.
    package mutating func requireValues(for template: QueryTemplate) throws(CommandError) {
        guard !template.paths.isEmpty, try !all().isEmpty, try !all().contains(where: template.hasValues) else {
            return
        }
        let fields = template.paths.map { $0.joined(separator: ".") }.joined(separator: " and ")
        throw .badValue("No document of \(name) has a usable value for \(fields).")
    }

    /// - Parameter earlier: A profile whose work is kept if it covers all shards that are asked now. Its sample is
    ///   kept too, unless the query asks for the newest documents.
    /// - Throws: The errors of find.
    package mutating func profile(_ template: QueryTemplate, keeping earlier: QueryProfile? = nil)
        throws(CommandError) -> QueryProfile
    {
        let kept = template.newest == nil ? earlier : nil
        let samples = if let kept { kept.samples } else { try samples(Self.routedValues, for: template) }
        let constants = try query(template, samples[0].filter).constants
        var executions: [Execution] = []
        var routes: [QueryProfile.Route] = []
        var known: [BSONDocument: [ShardID]] = [:]
        for (filter, values) in samples {
            let shards =
                if let shards = known[filter] { shards } else {
                    cluster.shards(holding: name, matching: try Matcher(filter, constants: constants))
                }
            known[filter] = shards
            executions.append(((filter, values), shards))
            let place = routes.firstIndex { $0.shards == shards } ?? routes.count
            if place == routes.count { routes.append(QueryProfile.Route(shards: shards)) }
            routes[place].filters.append(filter)
            routes[place].share = Double(routes[place].filters.count) / Double(samples.count)
        }
        WorkMeter.spend(5 * samples.count)
        var profile: QueryProfile
        if let earlier, routes.allSatisfy({ earlier.covers($0.shards) }) {
            profile = earlier
        } else {
            profile = try run(executions, of: template)
        }
        profile.routes = routes
        profile.samples = samples
        let isAnalyzed = cluster.querySamplers[name]?.samplesPerSecond != nil
        profile.analyzedFilters = isAnalyzed ? try self.samples(Self.analyzedValues, for: template).map(\.filter) : []
        WorkMeter.spend(profile.analyzedFilters.count)
        return profile
    }

    // MARK: Planning

    private func query(_ template: QueryTemplate, _ filter: BSONDocument) throws(CommandError) -> FindQuery {
        let request = CommandRequest(
            calledAs: "find", document: template.command(filter), database: name.database, node: cluster.defaultNode)
        return try cluster.findQuery(try Cluster.findArguments(request), on: name)
    }

    /// Runs the first few executions, and at least one of each group on each shard that is asked.
    private func run(_ executions: [Execution], of template: QueryTemplate) throws(CommandError) -> QueryProfile {
        let first = try execute(executions[0], of: template)
        // Only a very frequent value affects the cost of a complete scan.
        var groups = SampleStrata(
            values: executions.map(\.sample.values), shards: executions.map(\.shards),
            minFrequency: first.scansAll ? 16 : 2)
        var known = [executions[0].sample.filter: first]
        var runs: [(place: Int, run: Run)] = []
        var (asked, examined, hasEnough) = (Set<ShardID>(), 0, false)
        for (place, execution) in executions.enumerated() {
            let isCovered = examined < Self.maxWork ? groups.represents(place) : asked.isSuperset(of: execution.shards)
            if hasEnough, isCovered { continue }
            let filter = execution.sample.filter
            let run = if let earlier = known[filter] { earlier } else { try execute(execution, of: template) }
            if known.updateValue(run, forKey: filter) == nil || place == 0 { examined += run.examined }
            runs.append((place, run))
            groups.countRun(of: place)
            asked.formUnion(execution.shards)
            // A complete scan examines the same documents for every value.
            let needed = run.scansAll ? 1 : Self.plannedValues.lowerBound
            hasEnough = runs.count >= (examined < Self.cheapWork ? Self.plannedValues.upperBound : needed)
        }
        var profile = QueryProfile()
        profile.work = Array(repeating: QueryProfile.Work(), count: cluster.shards.count)
        var total = 0.0
        let queryHash = PlanCacheHash.shape(of: try query(template, executions[0].sample.filter))
        for (place, run) in runs {
            var weights = groups.weights(of: place)
            let weight = weights.removeLast()
            let sampled = SampledExecution.Query(
                template: template, filter: executions[place].sample.filter, hash: queryHash)
            var visits: [SampledExecution.Visit] = []
            for (index, shard) in executions[place].shards.enumerated() {
                let work = run.work[index]
                let own = SampledExecution(sampled, on: shard, work: work, weight: weights[index])
                profile.work[shard.slot].add(work, weight: weights[index])
                profile.work[shard.slot].executions.append(own)
                profile.maxSeconds = max(profile.maxSeconds, work.seconds)
                visits += own.visits
            }
            profile.executions.append(SampledExecution(sampled, visits: visits, returned: run.returned, weight: weight))
            total += weight
            profile.returned += (Double(run.returned) - profile.returned) / (total / weight)
        }
        for slot in profile.work.indices { profile.work[slot].countIndexShares() }
        let plans = profile.work.flatMap(\.plans)
        let counts = Dictionary(zip(plans, profile.work.flatMap(\.weights)), uniquingKeysWith: +)
        profile.plan = plans.max { counts[$0, default: 0] < counts[$1, default: 0] } ?? profile.plan
        return profile
    }

    private func execute(_ execution: Execution, of template: QueryTemplate) throws(CommandError) -> Run {
        var query = try query(template, execution.sample.filter)
        // If it asks several shards, the router skips documents after merging their results.
        let skipped = execution.shards.count > 1 ? query.skip : 0
        query.skip -= skipped
        query.limit? += skipped
        var run: Run = ([], 0, 0, true)
        for shard in execution.shards {
            guard let part = source.parts.first(where: { $0.shard == shard }) else {
                run.work.append(QueryProfile.Work(plans: [QueryProfile.Plan()]))
                continue
            }
            let stage = try TrialPlanner(
                query: query, write: nil, command: template.command(execution.sample.filter), part: part,
                source: source,
                filteredKey: cluster.filteredKey(of: name, for: query.matcher)
            ).plans().winner
            let figures = try PlanRun(stage, on: part, of: source, StepBudget()).figures
            let plan = QueryProfile.Plan(stage)
            var work = QueryProfile.Work(
                plans: [plan], keys: Double(figures.totalKeys), documents: Double(figures.totalDocuments),
                sorted: Double(stage.sortedRows(figures)), returned: Double(figures.returned))
            work.apply(part.stored.weight, limit: query.limit, stopsAtLimit: !plan.sortsInMemory)
            run.work.append(work)
            run.returned += Int(work.returned)
            run.examined += figures.totalKeys + figures.totalDocuments
            run.scansAll = run.scansAll && plan.indexes.isEmpty && (query.limit == nil || plan.sortsInMemory)
        }
        run.returned = max(0, min(run.returned, query.limit ?? .max) - skipped)
        return run
    }

    // MARK: Sampling

    /// At least one.
    private mutating func samples(_ wanted: Int, for template: QueryTemplate) throws(CommandError) -> [Sample] {
        guard !template.paths.isEmpty else { return [(template.filter, [])] }
        let candidates = if let count = template.newest { try newest(count, for: template) } else { try all() }
        var samples: [Sample] = []
        for document in candidates where template.hasValues(in: document) {
            let value = { (path: [String]) in document.value(at: path) ?? .null }
            samples.append((template.filled(with: value), template.paths.map(value)))
            if samples.count == wanted { break }
        }
        guard samples.isEmpty else { return samples }
        // Without documents, any value will do that the filter's operators accept.
        let values: [BSONValue] = [1, "", .array([])]
        let filters = values.map { value in template.filled { _ in value } }
        return [(filters.first { (try? query(template, $0)) != nil } ?? filters[0], [])]
    }

    private mutating func all() throws(CommandError) -> [BSONDocument] {
        if let documents { return documents }
        let found = Self.shuffled(try read(.collectionScan, perShard: .max) { _ in true })
        documents = found
        return found
    }

    private func newest(_ count: Int, for template: QueryTemplate) throws(CommandError) -> [BSONDocument] {
        let found = try read(
            .index(IndexSpec.id.name, ranges: [.all], reverse: true), perShard: count, where: template.hasValues)
        return Self.shuffled(Array(found.sorted { $1.id < $0.id }.prefix(count)))
    }

    private func read(_ access: StoredCollection.Access, perShard: Int, where isWanted: (BSONDocument) -> Bool)
        throws(CommandError) -> [(id: KeyString, document: BSONDocument)]
    {
        var found: [(id: KeyString, document: BSONDocument)] = []
        let budget = StepBudget()
        for part in source.parts {
            let before = found.count
            try part.stored.forEach(access) { (record, document) throws(CommandError) in
                try budget.take(examining: document)
                guard isWanted(document), !source.isOrphan(document, in: part) else { return true }
                if record == nil { try budget.hold(document) }
                found.append((KeyString(document["_id"] ?? .null), document))
                return found.count - before < perShard
            }
        }
        return found
    }

    /// Sorts by a hash of `_id`, so that a sample depends neither on the shard key nor on a period in the data.
    private static func shuffled(_ found: [(id: KeyString, document: BSONDocument)]) -> [BSONDocument] {
        let hashes = found.map { entry in
            var hash = TraceHash()
            hash.combine(bytes: entry.id.bytes)
            return hash.value
        }
        return found.indices.sorted { hashes[$0] < hashes[$1] }.map { found[$0].document }
    }
}

extension QueryProfile.Work {
    /// Turns one execution on a sample into an estimate for the whole collection.
    fileprivate mutating func apply(_ weight: SampleWeight, limit: Int?, stopsAtLimit: Bool) {
        guard weight.isSample else { return }
        // The query's values come from one of the documents, which stands only for itself. So a unique lookup stays one.
        func estimate(_ count: Double) -> Double { count > 1 ? 1 + (count - 1) * weight.factor : count }
        let limit = limit.map(Double.init) ?? .infinity
        if stopsAtLimit, returned >= limit { return }
        // An index scan may examine one key beyond its bounds.
        let examined = max(1, documents, returned, keys - 1)
        var factor = estimate(examined) / examined
        if stopsAtLimit, estimate(returned) > limit { factor = max(1, factor * limit / estimate(returned)) }
        keys *= factor
        documents *= factor
        sorted = estimate(sorted)
        returned = min(limit, estimate(returned))
    }
}

extension Cluster {
    /// The current table, which a router may not have yet.
    package func routingTable(of name: Namespace) -> RoutingTable? { catalog.collections.read(name) { $0.table } }

    /// The shards that an up-to-date router asks; none if the database does not exist.
    package func shards(holding name: Namespace, matching matcher: Matcher? = nil) -> [ShardID] {
        guard let table = routingTable(of: name) else { return primaryShard(of: name.database) }
        return matcher.map { table.shards(matching: $0) } ?? table.chunks.shards
    }
}
