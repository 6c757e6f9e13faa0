import BSON

/// What counts when two results are compared. Fields are dotted paths.
package struct ComparisonOptions: Sendable {
    /// The fields whose values must be in the expected sequence.
    package internal(set) var order: [String] = []
    /// The arrays whose elements may be in any order.
    var unordered: [String] = []
    var ignored: [String] = []
    /// The top-level fields that may have another name.
    var renamable: [String] = []

    /// Gives the answer's renamable fields the names that the result uses, both in the answer and in these options.
    mutating func adoptNames(of result: BSONValue, in answer: BSONValue) -> BSONValue {
        guard !renamable.isEmpty else { return answer }
        let own = ResultComparison.Side(result).fields
        let expected = ResultComparison.Side(answer).fields
        var missing = expected.filter { renamable.contains($0) && !own.contains($0) }
        var extra = Array(own.filter { !expected.contains($0) && !ignored.contains($0) }.prefix(ResultTable.maxColumns))
        var answer = answer
        renamable = []
        while let old = missing.first, let first = extra.first {
            missing.removeFirst()
            let matching = extra.first { candidate in
                guard extra.count > 1 else { return true }
                var trial = self
                trial.order = []
                trial.ignored += missing + extra.filter { $0 != candidate }
                let renamed = trial.rename(old, to: candidate, in: answer)
                return ResultComparison.areEqual(result, renamed, options: trial)
            }
            // Among too many fields, one with other values is unlikely to be the renamed one.
            guard matching != nil || extra.count <= missing.count + 1 else { continue }
            let new = matching ?? first
            extra.removeAll { $0 == new }
            answer = rename(old, to: new, in: answer)
        }
        return answer
    }

    private mutating func rename(_ old: String, to new: String, in answer: BSONValue) -> BSONValue {
        func renamed(_ path: String) -> String {
            path == old || path.hasPrefix(old + ".") ? new + path.dropFirst(old.count) : path
        }
        order = order.map(renamed)
        unordered = unordered.map(renamed)
        ignored = ignored.map(renamed)
        return .array(
            answer.rows.map { row in
                row.document.map { .document(BSONDocument($0.map { (renamed($0.key), $0.value) })) } ?? row
            })
    }
}
