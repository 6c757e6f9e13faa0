import Signatures

/// Documents with the same fields, as rows.
package struct ListTable: Sendable, Hashable {
    /// The fields' names.
    package var columns: [String]
    package var rows: [[String]] = []
    /// The columns that hold nothing but numbers.
    package var numeric: Set<Int> = []
    /// How many documents are left out at the end.
    package var further = 0
    /// What a terminal shows instead, if the rows are too wide for it.
    package var fallback: Brief?

    static let maxRows = 40
    /// The maximum cell widths: for a table that fits a terminal, and for any table.
    static let maxNarrowCellWidth = 40
    static let maxCellWidth = 120
    static let maxWideColumns = 10
    /// The column for fields that few rows have.
    static let details = "details"
}

extension Machine {
    /// A table for a list of documents that do not come from a collection; nil if they have no common fields or a value
    /// is too long for a cell. `isWide` is true if the table is too wide for a terminal.
    mutating func table(of value: Value) throws(Interruption) -> (table: ListTable, isWide: Bool)? {
        guard case .object(let list) = value, case .array(let values) = state.heap[list], values.count > 1,
            let documents = rows(of: values.prefix(ListTable.maxRows)), let (names, rare) = Self.columns(of: documents)
        else { return nil }
        var table = ListTable(columns: rare.isEmpty ? names : names + [ListTable.details])
        table.numeric = Set(names.indices)
        table.further = values.count - documents.count
        var isWide = !rare.isEmpty
        for document in documents {
            var row: [String] = []
            for (index, name) in names.enumerated() {
                let value = document[name] ?? .undefined
                if case .number = value {} else if !value.isNullish { table.numeric.remove(index) }
                row.append(cell(value))
            }
            if !rare.isEmpty {
                let details: [String] = document.keys.filter(rare.contains).map {
                    "\($0): \(cell(document[$0] ?? .undefined))"
                }
                row.append(details.joined(separator: ", "))
            }
            let width = row.map(\.utf16.count).max() ?? 0
            guard width <= ListTable.maxCellWidth else { return nil }
            if width > ListTable.maxNarrowCellWidth { isWide = true }
            table.rows.append(row)
        }
        return isWide && table.columns.count > ListTable.maxWideColumns ? nil : (table, isWide)
    }

    private mutating func rows(of values: some Sequence<Value>) -> [PropertyMap]? {
        var documents: [PropertyMap] = []
        for value in values {
            guard case .object(let reference) = value, isDocument(value) else { return nil }
            expand(reference)
            guard case .document(let fields) = state.heap[reference], fields.count > 1, fields["_id"] == nil else {
                return nil
            }
            documents.append(fields)
        }
        return documents
    }

    /// The fields that get a column, and those that share one. Events, for example, all have a time and a name, but
    /// each kind has its own details. Nil for documents that have too little in common.
    private static func columns(of documents: [PropertyMap]) -> (names: [String], rare: Set<String>)? {
        var names: [String] = []
        var counts: [String: Int] = [:]
        for document in documents {
            for name in document.keys {
                if counts[name] == nil { names.append(name) }
                counts[name, default: 0] += 1
            }
        }
        if documents.allSatisfy({ $0.count * 3 >= names.count * 2 }) { return (names, []) }
        guard counts.values.count(where: { $0 == documents.count }) >= 2 else { return nil }
        let rare = Set(names.filter { counts[$0, default: 0] * 2 <= documents.count })
        return (names.filter { !rare.contains($0) }, rare)
    }

    /// A value without quotation marks, on one line.
    private mutating func cell(_ value: Value) -> String {
        switch value {
        case .undefined: return ""
        case .string(let text): return text
        case .object(let reference):
            if case .date(let milliseconds) = state.heap[reference] { return DateString.iso(milliseconds) ?? "" }
        default: break
        }
        let text = Inspector.text(of: value, in: &self)
        return text.split(separator: "\n").map { $0.drop { $0 == " " } }.joined(separator: " ")
    }
}
