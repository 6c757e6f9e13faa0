import BSON

/// The fields that a header describes: `address.city` is a field of the nested document `address`.
struct FieldTree {
    private struct Field {
        let name: String
        /// Nil for a nested document.
        let column: Int?
        /// Indices of `fields`.
        var children: [Int] = []
    }

    static let maxDepth = 20

    /// The first field is the root: the whole document.
    private var fields = [Field(name: "", column: nil)]
    private var idField: Int?

    /// `names` has an empty name for each unused column.
    init(names: [String], line: Int) throws(DataProblem) {
        var known: [[Substring]: Int] = [:]
        for (column, name) in names.enumerated() where !name.isEmpty {
            let path = try Self.path(of: name, line: line)
            var parent = 0
            for depth in 1...path.count {
                let (prefix, isLast) = (Array(path[..<depth]), depth == path.count)
                if let index = known[prefix] {
                    guard !isLast, fields[index].column == nil else {
                        let isDuplicate = isLast && fields[index].column != nil
                        let what = isDuplicate ? "the name of two columns" : "both a column and a nested document"
                        throw DataProblem(
                            line: line, "\(prefix.joined(separator: ".").quoted) is \(what)", "Rename one of them")
                    }
                    parent = index
                    continue
                }
                if prefix == ["_id"] { idField = fields.count } else { fields[parent].children.append(fields.count) }
                parent = fields.count
                known[prefix] = parent
                fields.append(Field(name: String(path[depth - 1]), column: isLast ? column : nil))
            }
        }
    }

    private static func path(of name: String, line: Int) throws(DataProblem) -> [Substring] {
        let path = withoutPunctuationDots(name).split(
            separator: ".", maxSplits: maxDepth, omittingEmptySubsequences: false)
        guard path.count <= maxDepth else {
            throw DataProblem(line: line, "\(name.quoted) is nested more than \(maxDepth) levels deep", "Rename it")
        }
        guard !path.contains(where: \.isEmpty) else {
            throw DataProblem(line: line, "\(name.quoted) is not a valid column name", "Rename it")
        }
        guard !path.contains(where: { $0.first == "$" }) else {
            throw DataProblem(line: line, "\(name.quoted) is not a valid column name", "Remove the $")
        }
        return path
    }

    /// Drops the dots of `No.` and `Avg. price`. They do not nest, and a query could not name a field that kept them.
    private static func withoutPunctuationDots(_ name: String) -> String {
        let padded = Array(" \(name) ".utf8)
        let isInName = { (index: Int) -> Bool in padded[index] != ASCII.point && padded[index] != ASCII.space }
        let kept = (1..<padded.count - 1).filter { (index: Int) -> Bool in
            padded[index] != ASCII.point || isInName(index - 1) && isInName(index + 1)
        }
        return String(decoding: kept.map { padded[$0] }, as: UTF8.self)
    }

    /// `values` has the cells of a row by column.
    func id(in values: [BSONValue?]) -> BSONValue? { idField.flatMap { value(of: $0, in: values) } }

    func document(id: BSONValue, _ values: [BSONValue?]) -> BSONDocument {
        var pairs: [(String, BSONValue)] = []
        pairs.reserveCapacity(fields[0].children.count + 1)
        pairs.append(("_id", id))
        appendChildren(of: 0, in: values, to: &pairs)
        return BSONDocument(pairs)
    }

    private func appendChildren(of parent: Int, in values: [BSONValue?], to pairs: inout [(String, BSONValue)]) {
        for child in fields[parent].children {
            if let value = value(of: child, in: values) { pairs.append((fields[child].name, value)) }
        }
    }

    private func value(of field: Int, in values: [BSONValue?]) -> BSONValue? {
        if let column = fields[field].column { return values[column] }
        var pairs: [(String, BSONValue)] = []
        appendChildren(of: field, in: values, to: &pairs)
        return pairs.isEmpty ? nil : .some(.document(BSONDocument(pairs)))
    }
}
