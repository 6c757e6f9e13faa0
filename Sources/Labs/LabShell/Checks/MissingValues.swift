import ShellSyntax

/// What a check found missing, so that assertions that depend on it need not complain as well.
///
///     const order = db.orders.findOne()
///     order != null      // There is no order yet.
///     order.total == 5   // The total is not 5.
struct MissingValues {
    /// Constants that are null or undefined, or could not be evaluated.
    private var constants: Set<String> = []
    /// For each constant, the names that it depends on, directly or indirectly.
    private var origins: [String: Set<String>] = [:]
    /// Missing constants that a false assertion has already reported.
    private var reportedConstants: Set<String> = []
    /// Expressions that a false assertion found to be null, as written.
    private var reportedExpressions: [String] = []

    mutating func declare(_ names: [String], from value: Expression?, isMissing: Bool) {
        let used = value.map { withOrigins($0.namesUsed) } ?? []
        for name in names {
            origins[name] = used
            if isMissing { constants.insert(name) }
        }
    }

    /// Records a false assertion. Returns whether an earlier one already reported the missing value.
    mutating func fails(_ assertion: CheckScript.Assertion) -> Bool {
        let used = withOrigins(assertion.expression.namesUsed)
        let isKnown =
            !used.isDisjoint(with: reportedConstants)
            || reportedExpressions.contains { text in
                [".", "?.", "["].contains { assertion.source.contains(text + $0) }
            }
        if isKnown { return true }
        reportedConstants.formUnion(used.intersection(constants))
        if let text = assertion.presenceTested { reportedExpressions.append(text) }
        return false
    }

    private func withOrigins(_ names: Set<String>) -> Set<String> {
        names.reduce(into: names) { $0.formUnion(origins[$1] ?? []) }
    }
}

extension CheckScript.Assertion {
    /// The left side of `... != null`, as written.
    fileprivate var presenceTested: String? {
        guard case .binary(let comparison, let left, let right) = expression.kind,
            comparison == .notEqual || comparison == .strictNotEqual
        else { return nil }
        switch right.kind {
        case .null, .identifier("undefined"): break
        default: return nil
        }
        let bytes = Array(source.utf8)
        let range = (left.span.start - span.start)..<(left.span.end - span.start)
        guard range.lowerBound >= 0, range.upperBound <= bytes.count else { return nil }
        return String(decoding: bytes[range], as: UTF8.self)
    }
}
