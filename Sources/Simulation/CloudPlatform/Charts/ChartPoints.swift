import BSON
import QueryLanguage
import ShardCluster

extension Chart {
    /// The maximum number of points in a chart.
    static let pointLimit = 100_000

    /// The chart's points from the documents that match its filter, sorted by x and then by series.
    ///
    /// - Throws: BadValue (2) for an array that was not unwound, a path that no document has, or a non-numeric y.
    func points(of documents: [BSONDocument], _ source: DocumentSource) throws(CommandError) -> [BSONDocument] {
        guard !documents.isEmpty else {
            throw problem(
                "no document of \(source.namespace.text) matches its filter. Check with db.\(source.namespace.collection).find()."
            )
        }
        var rows = documents.map { ChartRow($0) }
        for path in source.unwind {
            rows = rows.flatMap { $0.unwound(Self.steps(path)) }
            guard !rows.isEmpty else { throw problem("there is no \(path) to unwind in those documents.") }
            guard rows.count <= Self.pointLimit else {
                throw problem("it would have more than \(Self.pointLimit) points. Use a narrower filter.")
            }
        }
        var points: [(x: BSONValue, series: BSONValue?, document: BSONDocument)] = []
        let (xPath, yPath, seriesPath) = (Self.steps(source.x), Self.steps(source.y), source.series.map(Self.steps))
        for row in rows {
            guard let x = try axis(xPath, "x", in: row), let y = try axis(yPath, "y", in: row) else { continue }
            guard y.isNumber else { throw problem("y must be a number, but \(source.y) is \(y.typeName).") }
            var point: BSONDocument = ["x": x, "y": y]
            let name = try seriesPath.flatMap { path throws(CommandError) in try axis(path, "series", in: row) }
            if let name { point.append("series", name) }
            points.append((x, name, point))
        }
        guard !points.isEmpty else {
            throw problem("no document has both \(source.x) and \(source.y). Check the paths.")
        }
        points.sort { left, right in
            let order = BSONValue.compare(left.x, right.x)
            return order != 0 ? order < 0 : BSONValue.compare(left.series ?? .null, right.series ?? .null) < 0
        }
        return source.aggregate.map { Self.combined(points.map(\.document), by: $0) } ?? points.map(\.document)
    }

    private static func combined(_ sorted: [BSONDocument], by aggregate: String) -> [BSONDocument] {
        var rest = sorted[...]
        var result: [BSONDocument] = []
        while let first = rest.first {
            let others = rest.dropFirst().prefix { point in
                ["x", "series"].allSatisfy { BSONValue.compare(point[$0] ?? .null, first[$0] ?? .null) == 0 }
            }
            let values = rest.prefix(others.count + 1).map { $0["y"]?.double ?? 0 }
            let y: Double? =
                switch aggregate {
                case "min": values.min()
                case "max": values.max()
                case "sum": values.reduce(0, +)
                default: values.reduce(0, +) / Double(values.count)
                }
            result.append(first.setting("y", .double(y ?? 0)))
            rest = rest.dropFirst(values.count)
        }
        return result
    }

    /// The row's value for an axis; nil if it has none.
    private func axis(_ path: [String], _ name: String, in row: ChartRow) throws(CommandError) -> BSONValue? {
        var value: BSONValue?
        for length in 1...path.count where length == path.count || !row.hasUnwoundArray(below: path.prefix(length)) {
            value = row.value(at: Array(path.prefix(length)))
            if case .array? = value {
                let array = path.prefix(length).joined(separator: ".")
                throw problem("\(name) goes through the array \(array). Add it to unwind.")
            }
        }
        return value
    }

    static func steps(_ path: String) -> [String] {
        path.split(separator: ".", omittingEmptySubsequences: false).map(String.init)
    }
}

/// One row of a chart's data: a document, and the current element of each unwound array.
struct ChartRow {
    let document: BSONDocument
    /// The current elements by array path, outermost first.
    private var elements: [(path: [String], value: BSONValue)] = []

    init(_ document: BSONDocument) {
        self.document = document
    }

    /// The value at a path, through the elements that were unwound.
    func value(at path: [String]) -> BSONValue? {
        for element in elements.reversed() where path.starts(with: element.path) {
            let rest = Array(path.dropFirst(element.path.count))
            return rest.isEmpty ? element.value : element.value.document?.value(at: rest)
        }
        return document.value(at: path)
    }

    /// Whether an unwound array lies below the path. The value there is then a document, which is expensive to copy.
    func hasUnwoundArray(below path: ArraySlice<String>) -> Bool {
        elements.contains { $0.path.count > path.count && $0.path.starts(with: path) }
    }

    /// One row per element of the array at `path`. A missing value gives no rows, and a non-array gives this row.
    func unwound(_ path: [String]) -> [ChartRow] {
        guard let value = value(at: path) else { return [] }
        guard let array = value.array else { return [self] }
        return array.map { element in
            var row = self
            row.elements.append((path, element))
            return row
        }
    }
}
