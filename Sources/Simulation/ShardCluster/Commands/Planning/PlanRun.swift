import BSON
import QueryLanguage
import ShardStorage

/// Executes a plan on one shard's data without changing it, and counts what each stage does.
///
/// A work unit is one step of a scan or one result of a sort. The server compares plans by this count, `works`.
final class PlanRun {
    typealias Receiver = (BSONDocument) throws(CommandError) -> Bool

    let figures: StageStatistics
    private(set) var works = 0
    /// Whether the plan has returned all its results.
    private(set) var isFinished = false
    private let part: ReadSource.Part
    private let source: ReadSource
    private let budget: StepBudget
    private let maxWorks: Int
    private let log: ScanLog?
    private var isInterrupted = false
    /// The number of documents that the current one represents.
    private var weight = 1
    /// Whether scans may compute their generated documents. A trial is short, and must stop at an exact point.
    private let computesBulk: Bool

    /// Runs the plan to its end, for `maxWorks` works, or until it has `maxResults` results.
    init(
        _ plan: PlanStage, on part: ReadSource.Part, of source: ReadSource, _ budget: StepBudget,
        maxWorks: Int = .max, maxResults: Int = .max, log: ScanLog? = nil
    ) throws(CommandError) {
        (self.part, self.source, self.budget, self.maxWorks) = (part, source, budget, maxWorks)
        self.log = log
        figures = StageStatistics(plan)
        computesBulk = part.computesBulk && maxWorks == .max
        try run(plan, figures, StageDemand(countsAll: computesBulk && maxResults == .max)) { [figures] _ in
            log?.match()
            return figures.returned < maxResults
        }
        isFinished = !isInterrupted
    }

    /// Counts one work unit; false if none is left.
    @discardableResult
    private func work() -> Bool {
        if works < maxWorks { works += weight } else { isInterrupted = true }
        return !isInterrupted
    }

    /// Passes the stage's results to `receiver` until it returns false.
    ///
    /// The optimiser would copy this function and the scans for every nesting of its closures: over a megabyte of code.
    @_optimize(none)
    private func run(_ stage: PlanStage, _ own: StageStatistics, _ demand: StageDemand, _ receiver: Receiver)
        throws(CommandError)
    {
        defer { own.works = works }
        var isWanted = true
        func emit(_ document: BSONDocument) throws(CommandError) -> Bool {
            own.returned += weight
            isWanted = try receiver(document)
            return isWanted
        }
        func read(_ body: Receiver) throws(CommandError) {
            try run(stage.inputs[0], own.inputs[0], demand.below(stage), body)
        }
        if computesBulk, let (scan, filter) = try demand.bulkScan(for: stage, on: part, of: source, budget) {
            let statistics = try scan.visit(demand.countsAll ? .counts(of: []) : .all) {
                (_, document, count) throws(CommandError) in
                try budget.take(examining: document)
                weight = count
                return try filter?.matches(document) == false ? true : emit(document)
            }
            weight = 1
            works += statistics.documentsExamined + (isWanted ? 1 : 0)
            own.keys += statistics.keysExamined
            if case .countKeys = stage.action { own.keys += 1 }
            if case .scanCollection = stage.action { own.documents += statistics.documentsExamined }
            return
        }
        switch stage.action {
        case .nothing: work()
        case .scanCollection(let matcher):
            try part.stored.forEach(.collectionScan) { (record, document) throws(CommandError) in
                guard work() else { return false }
                try budget.take(examining: document)
                own.documents += 1
                log?.examine(document, record)
                log?.fetch()
                return try matcher.matches(document) ? emit(document) : true
            }
            if isWanted { work() }
        case .scanIndex(let scan): try walk(scan, distinctFields: nil, own, emit)
        case .scanDistinct(let scan, let fields): try walk(scan, distinctFields: fields, own, emit)
        case .countKeys(let scan):
            try walk(scan, distinctFields: nil, own, emit)
            own.keys += 1
        case .lookUp(let scan, let fetches, let dropsOrphans):
            try walk(scan, distinctFields: nil, own) { (document) throws(CommandError) in
                if fetches {
                    own.documents += 1
                    log?.fetch()
                }
                if !dropsOrphans || !source.isOrphan(document, in: part) { _ = try emit(document) }
                return false
            }
        case .branches(let scan): try walk(scan, own, emit)
        case .fetch(let matcher):
            try read { (document) throws(CommandError) in
                own.documents += weight
                log?.fetch()
                return try matcher?.matches(document) == false ? true : emit(document)
            }
        case .dropOrphans:
            try read { (document) throws(CommandError) in
                try source.isOrphan(document, in: part) ? true : emit(document)
            }
        case .sort(let limit):
            // The stages above a sort only count documents.
            try read { _ in
                log?.match()
                return true
            }
            log?.close()
            let count = min(own.inputs[0].returned, limit ?? .max)
            weight = computesBulk && demand.countsAll ? max(1, count) : 1
            try budget.require(computesBulk ? count / weight : 0)
            for _ in 0..<count / weight where isWanted && work() { _ = try emit([:]) }
            weight = 1
            if isWanted { work() }
        case .skip(let amount):
            try read { (document) throws(CommandError) in
                log?.match()
                return try own.inputs[0].returned <= amount ? true : emit(document)
            }
        case .limit(let amount):
            try read { (document) throws(CommandError) in try emit(document) && own.returned < amount }
            if isWanted, own.returned == amount { work() }
        case .pass: try read(emit)
        case .count(let skip, let limit):
            guard !stage.inputs.isEmpty else {
                own.matched = part.stored.count
                return
            }
            try read { _ in
                own.matched += weight
                return own.matched - skip < limit
            }
        case .write(let write):
            try read { (document) throws(CommandError) in
                own.matched += weight
                if write.returnsDocument { _ = try emit(document) }
                return write.isMulti
            }
        }
    }

    private func drain(_ next: () throws(CommandError) -> KeyWalk.Step, _ emit: Receiver) throws(CommandError) {
        try KeyWalk.forEach(
            { () throws(CommandError) in work() ? try next() : .end },
            { (_, document) throws(CommandError) in try emit(document) })
    }

    private func walk(_ scan: BranchScan, _ own: StageStatistics, _ emit: Receiver) throws(CommandError) {
        var all = BranchWalk(scan, in: part.stored, budget)
        try drain({ () throws(CommandError) in try all.next() }, emit)
        for (place, branch) in own.inputs.enumerated() {
            // A branch is an IXSCAN, or a FETCH above one.
            let (walk, leaf) = (all.walks[place], branch.inputs.first ?? branch)
            leaf.keys = walk.keys
            leaf.returned = walk.returned
            leaf.works = walk.works
            guard leaf !== branch else { continue }
            branch.documents = walk.returned
            branch.returned = all.matched[place]
            branch.works = walk.works
        }
    }

    private func walk(
        _ scan: IndexScan, distinctFields: Int?, _ own: StageStatistics, _ emit: Receiver
    ) throws(CommandError) {
        let seeks = (distinctFields != nil || scan.needsSeeks) && !scan.isMultikey && scan.index.collation.isSimple
        if seeks || scan.checksEachKey {
            var walk = KeyWalk(scan, in: part.stored, budget, distinctFields: distinctFields)
            walk.log = log
            try drain({ () throws(CommandError) in try walk.next() }, emit)
            own.keys += walk.keys
            return
        }
        var statistics = ReadStatistics()
        let isAtEnd = try scan.visit(part.stored, &statistics) { (record, document) throws(CommandError) in
            log?.examine(document, record)
            try budget.take(examining: document)
            return try work() ? emit(document) : false
        }
        own.keys += statistics.keysExamined
        if isAtEnd { work() }
    }
}
