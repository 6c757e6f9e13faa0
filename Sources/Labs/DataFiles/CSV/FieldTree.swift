import BSON

/// The fields that a header describes: `address.city` is a field of the nested document `address`.
///
/// In an export, `tags[0]` is an element of the array `tags`, and a field can have another shape in each row.
struct FieldTree {
    private struct Field {
        let name: String
        /// Nil for a nested document.
        var column: Int?
        /// Indices of `fields`.
        var children: [Int] = []
        /// Indices of `fields`, in the order of the array.
        var elements: [Int] = []

        var hasSeveralShapes: Bool {
            column == nil ? !children.isEmpty && !elements.isEmpty : !children.isEmpty || !elements.isEmpty
        }
    }

    private enum Step: Hashable {
        case field(Substring)
        case element(Int)

        var name: Substring? { if case .field(let name) = self { name } else { nil } }
    }

    static let maxDepth = 20
    /// As in the coordinates of a GeoJSON MultiPolygon.
    private static let maxDimensions: Int = 4

    /// The first field is the root: the whole document.
    private var fields = [Field(name: "", column: nil)]
    private var idField: Int?
    /// For each column in an array, its name without the indexes, such as `items.sku`.
    private(set) var arrayFields: [Int: String] = [:]

    /// `names` has an empty name for each unused column.
    init(names: [String], line: Int, isExport: Bool) throws(DataProblem) {
        // A lone `price[2024]` is only a name.
        let arrays = Set(names.compactMap { name in name.firstRange(of: "[0]").map { name[..<$0.lowerBound] } })
        var known: [[Step]: Int] = [:]
        var positions: [Int: Int] = [:]
        for (column, name) in names.enumerated() where !name.isEmpty {
            let hasArrays = isExport && arrays.contains(name.prefix { $0 != "[" })
            let path = try Self.path(of: name, line: line).flatMap { hasArrays ? Self.steps(of: $0) : [.field($0)] }
            if path.contains(where: { $0.name == nil }) { arrayFields[column] = Self.text(of: path) }
            var parent = 0
            for depth in 1...path.count {
                let (prefix, isLast) = (Array(path[..<depth]), depth == path.count)
                if let index = known[prefix] {
                    let isDuplicate = isLast && fields[index].column != nil
                    guard !isDuplicate, isExport || !isLast && fields[index].column == nil else {
                        let what = isDuplicate ? "the name of two columns" : "both a column and a nested document"
                        throw DataProblem(
                            line: line, "\(Self.text(of: prefix).quoted) is \(what)", "Rename one of them")
                    }
                    parent = index
                    continue
                }
                switch path[depth - 1] {
                case .field("_id") where depth == 1: idField = fields.count
                case .field: fields[parent].children.append(fields.count)
                case .element(let position):
                    positions[fields.count] = position
                    fields[parent].elements.append(fields.count)
                }
                parent = fields.count
                known[prefix] = parent
                fields.append(Field(name: String(path[depth - 1].name ?? "")))
            }
            fields[parent].column = column
        }
        for index in fields.indices {
            fields[index].elements.sort { positions[$0, default: 0] < positions[$1, default: 0] }
        }
    }

    private static func text(of path: [Step]) -> String { path.compactMap(\.name).joined(separator: ".") }

    /// Splits `grid[0][1]`.
    private static func steps(of part: Substring) -> [Step] {
        let pieces = part.split(separator: "[", maxSplits: maxDimensions, omittingEmptySubsequences: false)
        let positions = pieces.dropFirst().compactMap { $0.last == "]" ? Int($0.dropLast()) : nil }
        guard !pieces[0].isEmpty, positions.count == pieces.count - 1 else { return [.field(part)] }
        return [.field(pieces[0])] + positions.map(Step.element)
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

    /// The name of a field for which a row has more than one shape.
    func conflict(in values: [BSONValue?]) -> String? {
        func hasValue(_ field: Int) -> Bool { value(of: field, in: values) != nil }
        return fields.first { field in
            guard field.hasSeveralShapes else { return false }
            let shapes = [
                field.column.flatMap { values[$0] } != nil, field.children.contains(where: hasValue),
                field.elements.contains(where: hasValue),
            ]
            return shapes.count { $0 } > 1
        }?.name
    }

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
        if let column = fields[field].column, let value = values[column] { return value }
        let elements = fields[field].elements.map { value(of: $0, in: values) }
        if let last = elements.lastIndex(where: { $0 != nil }) { return .array(elements[...last].map { $0 ?? .null }) }
        var pairs: [(String, BSONValue)] = []
        appendChildren(of: field, in: values, to: &pairs)
        return pairs.isEmpty ? nil : .some(.document(BSONDocument(pairs)))
    }
}
