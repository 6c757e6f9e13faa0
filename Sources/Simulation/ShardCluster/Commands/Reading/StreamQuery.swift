import BSON
import QueryLanguage
import ShardStorage

extension ReadSource {
    /// Passes the matches within the query's skip and limit to `body`, shard by shard, until it returns false.
    @discardableResult
    func forEach(
        _ query: FindQuery, need: BulkSelection.Need = .all, _ budget: StepBudget, _ body: BulkScan.Receiver
    ) throws(CommandError) -> [ReadStatistics] {
        let (reach, skippedByShard) = (query.reach, query.sent(to: self).skip)
        var position = 0
        var isWanted = true
        func pass(_ record: RecordID?, _ document: BSONDocument, _ count: Int) throws(CommandError) {
            if isWanted, position >= query.skip {
                isWanted = try body(record, document, count) && position + count < reach
            }
            position += count
        }
        for document in documents ?? [] where isWanted {
            if try query.matcher.matches(document) { try pass(nil, document, 1) }
        }
        // Each shard applies a limit by itself.
        let readsEachPart = !takesShortcuts && query.limit != nil
        var statistics: [ReadStatistics] = []
        for part in parts where isWanted || readsEachPart {
            let plan = try part.access(query.matcher, hint: query.hint)
            let covered = CoveredProjection(query, part)
            let log = part.fetching == .returned ? part.log : nil
            var matched = 0
            var examined = try visit(part, plan, query.matcher, need: log == nil ? need : .all) {
                (record, document, count) throws(CommandError) in
                try budget.take(examining: document)
                if part.hidden != nil, isOrphan(document, in: part) { return true }
                guard try plan.admits(document, query.matcher) else { return true }
                matched += count
                if matched > skippedByShard { log?.note(document) }
                try pass(record, covered?.document(document) ?? document, count)
                return isWanted || readsEachPart && matched < reach
            }
            examined.returned = max(0, matched - skippedByShard)
            if part.fetching == .returned { examined.documentsExamined = examined.returned }
            statistics.append(examined)
        }
        return statistics
    }
}
