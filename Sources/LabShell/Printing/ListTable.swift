import ShellSyntax

/// Documents with the same fields, as rows.
package struct ListTable: Sendable, Hashable {
    /// The fields' names.
    package var columns: [String]
    package var rows: [[String]] = []
    /// The columns that hold nothing but numbers.
    package var numeric: Set<Int> = []
    /// How many documents are left out at the end.
    package var further = 0

    static let maxRows = 40
    static let maxCellWidth = 40
}

extension Machine {
    /// A table of a list of documents that do not come from a collection; nil if they have no common fields or hold what
    /// does not fit into a cell.
    mutating func table(of value: Value) throws(Interruption) -> ListTable? {
        guard case .object(let list) = value, case .array(let values) = state.heap[list], values.count > 1 else {
            return nil
        }
        var names: [String] = []
        var seen: Set<String> = []
        var documents: [PropertyMap] = []
        for value in values.prefix(ListTable.maxRows) {
            guard case .object(let reference) = value, isDocument(value) else { return nil }
            expand(reference)
            guard case .document(let fields) = state.heap[reference], fields.count > 1, fields["_id"] == nil else {
                return nil
            }
            names += fields.keys.filter { seen.insert($0).inserted }
            documents.append(fields)
        }
        // Fields that only some have are fine, but not documents of different kinds.
        guard documents.allSatisfy({ $0.count * 3 >= names.count * 2 }) else { return nil }
        var table = ListTable(columns: names)
        table.numeric = Set(names.indices)
        table.further = values.count - documents.count
        for document in documents {
            var row: [String] = []
            for (index, name) in names.enumerated() {
                let value = document[name] ?? .undefined
                if case .number = value {} else if !value.isNullish { table.numeric.remove(index) }
                let cell = cell(value)
                guard cell.utf16.count <= ListTable.maxCellWidth else { return nil }
                row.append(cell)
            }
            table.rows.append(row)
        }
        return table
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
