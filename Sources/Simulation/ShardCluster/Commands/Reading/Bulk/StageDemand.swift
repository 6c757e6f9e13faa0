import QueryLanguage
import ShardStorage

/// What the stages above a stage of an explained plan do with its results.
struct StageDemand {
    /// Whether they read to the end and only count, so that one generated document can represent many.
    let countsAll: Bool
    /// The filter of the FETCH among them.
    var filter = Matcher.all

    /// The demand on a stage's inputs.
    func below(_ stage: PlanStage) -> StageDemand {
        switch stage.action {
        case .sort: StageDemand(countsAll: true)
        case .fetch(let matcher): StageDemand(countsAll: countsAll, filter: matcher ?? filter)
        case .dropOrphans, .pass, .count(_, limit: .max): self
        case .write(let write) where write.isMulti: self
        default: StageDemand(countsAll: false)
        }
    }

    /// The computed form of a stage that scans, and the filter that its stored documents must still pass.
    func bulkScan(for stage: PlanStage, on part: ReadSource.Part, of source: ReadSource, _ budget: StepBudget)
        throws(CommandError) -> (BulkScan, Matcher?)?
    {
        switch stage.action {
        case .scanCollection(let matcher):
            if let scan = BulkScan(part, of: source, matcher, nil, output: .matching) { return (scan, matcher) }
            if countsAll { try budget.require(part.stored.bulkCount) }
            return nil
        case .scanIndex(let scan), .countKeys(let scan):
            guard countsAll, scan.ranges.count == 1, !scan.needsSeeks else { return nil }
            return BulkScan(part, of: source, filter, scan, output: .fetched).map { ($0, nil) }
        default: return nil
        }
    }
}
