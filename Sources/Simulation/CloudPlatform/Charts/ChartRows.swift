import BSON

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
