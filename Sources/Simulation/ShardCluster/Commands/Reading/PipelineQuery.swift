import BSON
import QueryLanguage
import ShardStorage
import SimKernel

/// An optimised pipeline, divided into the query that the shards plan and the stages that run on its results.
struct PipelineQuery {
    /// The leading filters, the sort, skips and limits after them, and the fields that the stages need.
    private(set) var query: FindQuery
    /// The stages after those.
    private(set) var rest: Pipeline
    /// The stages after the filters.
    private let afterFilters: Pipeline

    init(_ pipeline: Pipeline, hint: BSONValue?, _ constants: ExpressionConstants) throws(CommandError) {
        query = FindQuery(try pipeline.leadingMatcher(constants))
        query.hint = hint
        afterFilters = pipeline.afterLeadingFilter
        rest = afterFilters
        if case .sort(let pattern)? = rest.stages.first {
            query.sort = pattern.collated(by: constants.collation)
            rest = rest.droppingFirst()
        }
        rest = rest.droppingFirst(takePaging())
        if let paths = afterFilters.pathsNeeded, !paths.contains(where: \.hasPosition) {
            query.neededFields = paths.map(\.text)
        }
        if case .group(let group)? = afterFilters.stages.first, group.countOnly != nil {
            query.answer = .number
        } else if let group = afterFilters.distinctGroup {
            query.answer = .distinctGroup(group)
        }
    }

    /// Merges the first skips and limits into the query, and returns their number.
    private mutating func takePaging() -> Int {
        for (count, stage) in rest.stages.enumerated() {
            switch stage {
            case .limit(let limit): query.limit = min(query.limit ?? .max, limit)
            case .skip(let skip) where skip < query.limit ?? .max && skip <= .max - query.skip:
                query.skip += skip
                query.limit = query.limit.map { $0 - skip }
            default: return count
            }
        }
        return rest.stages.count
    }

    /// Whether a stage after the query may end it early.
    var stopsEarly: Bool { !rest.readsAllInput }

    static let resultsTooLarge = CommandError.beyondLimit(
        .exceededMemoryLimit,
        "has a memory limit of \(CrudLimits.cursorBytes >> 20) MiB for the results of an aggregation",
        advice: "Add a $match or a $limit.")

    struct Outcome {
        var results: [BSONDocument] = []
        var latency: Micros
        /// One for each part of the source that was read.
        var statistics: [ReadStatistics]
        /// What the pipeline's joins have examined.
        var joined = ReadStatistics()
        /// Whether a stage has ended the reading of the last of those parts.
        var isCutShort = false

        fileprivate init(_ statistics: [ReadStatistics], latency: Micros? = nil) {
            self.statistics = statistics
            self.latency = latency ?? DocumentCosts.read(statistics)
        }

        /// After how many results the reading of a part was ended.
        func maxResults(ofPart place: Int) -> Int {
            guard isCutShort, place >= statistics.count - 1 else { return .max }
            return place < statistics.count ? statistics[place].returned : 0
        }
    }

    /// - Parameter source: With the plans for `query`.
    /// - Parameter maxBytes: The limit for the size of the results.
    func run(on source: ReadSource, _ environment: PipelineEnvironment, maxBytes: Int) throws(CommandError) -> Outcome {
        if case .group(let group)? = afterFilters.stages.first, let (id, names) = group.countOnly {
            let counted = try source.count(query.matcher, hint: query.hint, environment.budget)
            let total = BSONDocument([("_id", id)] + names.map { ($0, .integer(counted.count)) })
            var outcome = Outcome(counted.statistics, latency: counted.latency)
            outcome.results = try rest.droppingFirst().results(of: counted.count > 0 ? [total] : [], environment)
            return outcome
        }
        var results: [BSONDocument] = []
        var bytes = 0
        let stages = leavesSortToStage(source) ? afterFilters : rest
        let run = PipelineRun(stages, environment) { (document) throws(CommandError) in
            bytes += document.bytes.count
            guard bytes <= maxBytes else { throw Self.resultsTooLarge }
            try environment.budget.hold(document)
            results.append(document)
            return true
        }
        var outcome = try feed(run, of: stages, from: source, environment, maxBytes: maxBytes)
        try run.finish()
        outcome.results = results
        return outcome
    }

    private var isPaged: Bool { query.skip > 0 || query.limit != nil }

    /// Whether a `$sort` stage orders the documents, and not the read.
    private func leavesSortToStage(_ source: ReadSource) -> Bool {
        guard query.sort != nil, !isPaged else { return false }
        guard stopsEarly, source.parts.count == 1, let plan = source.parts[0].plan else { return true }
        return !plan.isSorted
    }

    private func feed(
        _ run: PipelineRun, of stages: Pipeline, from source: ReadSource, _ environment: PipelineEnvironment,
        maxBytes: Int
    ) throws(CommandError) -> Outcome {
        let budget = environment.budget
        if let (walk, part) = source.distinctScan(query) {
            var own = ReadStatistics()
            try walk.visit(part, &own, budget, for: query) { (document) throws(CommandError) in try run.push(document) }
            return Outcome([own])
        }
        if query.sort != nil, isPaged {
            let read = try source.read(query, first: query.limit ?? .max, budget)
            for document in read.documents {
                guard try run.push(document) else { break }
            }
            return Outcome(read.statistics)
        }
        var need = BulkSelection.Need.all
        switch afterFilters.stages.first {
        case .sample(let size)?:
            if let sampled = try source.sample(size, of: query, environment, run.push(_:)) { return Outcome(sampled) }
        case .group(let group)?: need = .counts(of: group.countedFields)
        default: break
        }
        if afterFilters.readsAllInput, stages.readsAllInput {
            let hasStages = afterFilters.stages.count > (stages.output == nil ? 0 : 1)
            let input = try source.requireAffordable(query, need: need, stages: hasStages ? 1 : 0, budget)
            guard hasStages || input.bytes <= maxBytes else { throw Self.resultsTooLarge }
            if !hasStages { try budget.requireMemory(documents: input.count, bytes: input.bytes) }
            try afterFilters.requireMemory(documents: input.count, bytes: input.bytes, budget)
        }
        var isWanted = true
        let statistics = try source.forEach(query, need: need, budget) { (_, document, count) throws(CommandError) in
            isWanted = try run.push(document, count: count)
            return isWanted
        }
        var outcome = Outcome(statistics)
        outcome.isCutShort = !isWanted
        return outcome
    }
}
