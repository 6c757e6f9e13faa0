/// The values of a query's placeholders: an array for `?` and `?1`, a dictionary for `:name`.
package struct StatementArguments: Sendable, ExpressibleByArrayLiteral, ExpressibleByDictionaryLiteral {
    private var positional: [SQLValue] = []
    private var named: [String: SQLValue] = [:]

    package init(_ values: [SQLValue]) {
        positional = values
    }

    package init(arrayLiteral values: (any SQLConvertible)?...) {
        positional = values.map { $0?.sqlValue ?? .null }
    }

    package init(dictionaryLiteral values: (String, (any SQLConvertible)?)...) {
        for (name, value) in values { named[name] = value?.sqlValue ?? .null }
    }

    func value(for placeholder: ParsedStatement.Placeholder) -> SQLValue? {
        switch placeholder {
        case .position(let index): positional.indices.contains(index) ? positional[index] : nil
        case .name(let name): named[name]
        }
    }
}
