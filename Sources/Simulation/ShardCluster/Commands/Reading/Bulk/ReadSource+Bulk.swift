import BSON
import QueryLanguage
import ShardStorage
import SimKernel

extension ReadSource {
    func bulkScan(_ part: Part, _ plan: AccessPlan, _ matcher: Matcher, output: BulkScan.Output = .owned) -> BulkScan? {
        switch plan.route {
        case .union, .branches: nil
        case .scan, .index: BulkScan(part, of: self, matcher, plan.scan, output: output)
        }
    }

    /// Like `AccessPlan.visit`, but may omit generated documents that do not match or are not needed.
    ///
    /// It counts and logs the documents of a part that fetches all that it scans.
    func visit(
        _ part: Part, _ plan: AccessPlan, _ matcher: Matcher, need: BulkSelection.Need, _ body: BulkScan.Receiver
    ) throws(CommandError) -> ReadStatistics {
        var statistics = ReadStatistics()
        let log = part.fetching == .scanned ? part.log : nil
        let omitsNothing =
            if case .all = need { plan.isExact && plan.scan?.keyFilter == nil && part.hidden == nil } else { false }
        if part.computesBulk, !omitsNothing, let scan = bulkScan(part, plan, matcher) {
            statistics = try scan.visit(need, body)
            if let log { try plan.generate(first: statistics.documentsExamined, of: part.stored, for: log) }
        } else {
            try plan.visit(part.stored, &statistics, log: log) { (record, document) throws(CommandError) in
                log?.note(document)
                return try body(record, document, 1)
            }
        }
        if part.fetching != .scanned { statistics.documentsExamined = 0 }
        return statistics
    }

    /// Refuses a read of all matches in advance, if the generated documents that it must create exceed the budget.
    ///
    /// - Parameters:
    ///   - sort: Exempts the shards that have an index for this order, because their scan can end early.
    ///   - stages: The number of pipeline stages that each match passes through.
    /// - Returns: The generated documents that the read is certain to receive one by one.
    @discardableResult
    func requireAffordable(
        _ query: FindQuery, need: BulkSelection.Need, unlessIndexed sort: SortPattern? = nil, stages: Int = 0,
        _ budget: StepBudget
    ) throws(CommandError) -> DocumentTotals {
        var (matches, examined, padding) = (DocumentTotals(), 0, 0)
        for part in parts where part.computesBulk {
            let plan = try part.access(query.matcher, sort: sort, hint: query.hint, limits: query.limits)
            if sort != nil, plan.isSorted { continue }
            var runs: [BulkRun] = []
            if let selection = bulkScan(part, plan, query.matcher)?.selection {
                if selection.summary(need) == nil { runs = selection.selectedRuns }
                matches = runs.reduce(matches) { $0 + $1.totals }
            } else if let scan = plan.scan {
                examined += scan.ranges.reduce(0) { $0 + part.stored.totals(in: $1, keyIndex: scan.index.name).count }
            } else if case .scan = plan.route {
                runs = part.stored.bulk.runs
            }
            examined += runs.reduce(0) { $0 + $1.totals.count }
            padding += runs.reduce(0) { $0 + $1.totals.count * $1.shape.paddingUnits }
        }
        try budget.require(examined + stages * matches.count, extraUnits: padding)
        return matches
    }

    /// Passes up to `size` random matches to `body`, chosen by position. It returns nil and does nothing if there are no
    /// generated documents, or they must be tested one by one.
    func sample(
        _ size: Int, of query: FindQuery, _ environment: PipelineEnvironment, _ body: StageOutput
    ) throws(CommandError) -> [ReadStatistics]? {
        var selections: [BulkSelection] = []
        for part in parts where part.computesBulk {
            let plan = try part.access(query.matcher, hint: query.hint)
            guard let scan = bulkScan(part, plan, query.matcher) else { return nil }
            selections.append(scan.selection)
        }
        let generated = selections.reduce(0) { $0 + $1.count }
        guard generated > size else { return nil }
        try environment.budget.require(size)
        try environment.budget.requireMemory(documents: size)
        var stored: [BSONDocument] = []
        let statistics = try forEach(query, need: .counts(of: []), environment.budget) { record, document, _ in
            if record != nil { stored.append(document) }
            return true
        }
        func document(at position: Int) -> BSONDocument {
            var rest = position
            for selection in selections {
                if rest < selection.count { return selection[rest].document }
                rest -= selection.count
            }
            return stored[rest]
        }
        // Floyd's algorithm. The stage shuffles the result with the environment's own generator.
        var chance = environment.chance
        chance = chance.split()
        var chosen: Set<Int> = []
        for last in (0..<generated + stored.count).suffix(size) {
            let drawn = Int(chance.below(UInt64(last + 1)))
            let position = chosen.contains(drawn) ? last : drawn
            chosen.insert(position)
            _ = try body(document(at: position))
        }
        return statistics
    }
}

extension AccessPlan {
    /// Creates the documents that a `BulkScan` has only counted.
    fileprivate func generate(first count: Int, of stored: StoredCollection, for log: AccessLog.Search)
        throws(CommandError)
    {
        guard count > 0 else { return }
        var left = count
        var statistics = ReadStatistics()
        try visit(stored, &statistics) { (_, document) throws(CommandError) in
            try WorkMeter.charge(1)
            log.note(document)
            left -= 1
            return left > 0 && !log.isFull
        }
    }
}
