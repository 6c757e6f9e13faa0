import BSON
import QueryLanguage
import SimKernel

extension ReadSource {
    /// The basis for the latency of explain when replaying older journals.
    func statisticsOfOrdinaryRead(_ query: FindQuery, command: BSONDocument) throws(CommandError) -> [ReadStatistics] {
        var query = query
        let statement = (command["updates"] ?? command["deletes"])?.array?.first?.document
        if statement?["limit"]?.int64 == 1 || statement?["multi"]?.truthy == false { query.limit = 1 }
        guard query.answer != .documents, documents == nil else {
            return try read(query, first: .max, StepBudget()).statistics
        }
        return try parts.map { (part) throws(CommandError) in
            var own = ReadStatistics()
            if case .distinct(let path) = query.answer, let walk = DistinctScan(part, query, path) {
                try walk.visit(part.stored, &own, StepBudget(), of: path) { _ in }
            } else if let walk = distinctScan(query)?.walk {
                try walk.visit(part.stored, &own, StepBudget(), for: query) { _ in true }
            } else {
                let alone = ReadSource(parts: [part], pattern: pattern)
                own = try alone.read(query, first: .max, StepBudget()).statistics.first ?? own
                if query.isCount, query.matcher.isAlwaysTrue, query.hint == nil { own.documentsExamined = 0 }
            }
            return own
        }
    }
}
