package import BSON
import Wording

/// Compares two results as data. A list has a row for each element, and any other value is one row.
struct ResultComparison {
    struct Side {
        let rows: [BSONValue]
        /// The top-level fields of all rows, in the order in which they appear.
        let fields: [String]
        /// The fields that no row of the other side has.
        fileprivate(set) var ownFields: Set<String> = []
        /// By the index of the row; nil if the sides were not compared.
        fileprivate(set) var marks: [ResultTable.Mark?]
        /// For each row that differs or is out of order, the fields that are the reason.
        fileprivate(set) var wrongFields: [Int: [String]] = [:]
        /// The author's names of the fields that were renamed for the comparison.
        fileprivate(set) var originalNames: [String: String] = [:]
        /// For rows that a write has changed, what each was before.
        var previous: [BSONDocument] = []

        init(_ value: BSONValue) {
            rows = value.rows
            var seen: Set<String> = []
            fields = rows.flatMap { $0.document?.keys.filter { seen.insert($0).inserted } ?? [] }
            marks = rows.map { _ in nil }
        }

        /// The fields in which a row differs from its previous version.
        func editedFields(ofRow index: Int) -> [String] {
            guard !previous.isEmpty else { return [] }
            let (old, new) = (BSONValue.document(previous[index]).cells, rows[index].cells)
            return Set(old.keys).union(new.keys).filter { old[$0] != new[$0] }
        }

        fileprivate func count(_ mark: ResultTable.Mark) -> Int { marks.count { $0 == mark } }

        fileprivate func fields(missingIn other: Side, keys: ResultKeys) -> Set<String> {
            Set(fields).subtracting(other.fields).filter { !keys.ignores($0, in: rows) }
        }

        /// A missing field is reported once, so it must not make every row differ.
        fileprivate func sharedPart(ofRow index: Int) -> BSONValue {
            guard !ownFields.isEmpty, let document = rows[index].document else { return rows[index] }
            return .document(BSONDocument(document.filter { !ownFields.contains($0.key) }.map { ($0.key, $0.value) }))
        }
    }

    private(set) var actual: Side
    private(set) var expected: Side
    private let keys: ResultKeys
    private let order: [String]

    init(_ result: BSONValue, expected answer: BSONValue, options: ComparisonOptions = ComparisonOptions()) {
        let isRenaming = !options.renamable.isEmpty
        var options = options
        actual = Side(result)
        expected = Side(options.adoptNames(of: result, in: answer))
        if isRenaming {
            expected.originalNames = Dictionary(zip(expected.fields, Side(answer).fields)) { first, _ in first }
        }
        keys = ResultKeys(expected: answer, options: options)
        order = options.order
        if !actual.fields.isEmpty, !expected.fields.isEmpty {
            actual.ownFields = actual.fields(missingIn: expected, keys: keys)
            expected.ownFields = expected.fields(missingIn: actual, keys: keys)
        }
        matchRows()
        if isEqual { compareOrder() }
    }

    /// Faster than `isEqual` for results that have identical rows, or differ in length.
    static func areEqual(_ result: BSONValue, _ answer: BSONValue, options: ComparisonOptions) -> Bool {
        func counts(_ value: BSONValue) -> [BSONValue: Int] {
            Dictionary(value.rows.map { ($0, 1) }, uniquingKeysWith: +)
        }
        guard result.rows.count == answer.rows.count else { return false }
        if result == answer || (options.order.isEmpty && counts(result) == counts(answer)) { return true }
        return ResultComparison(result, expected: answer, options: options).isEqual
    }

    var isEqual: Bool { [actual, expected].allSatisfy { $0.ownFields.isEmpty && $0.count(.same) == $0.rows.count } }

    /// The first kind of difference: fields, then rows, then their order. It has only names and counts, and no values.
    var problem: String? {
        guard !isEqual else { return nil }
        let noun = (expected.rows.isEmpty ? actual : expected).fields.isEmpty ? "value" : "document"
        let wanted = counted(expected.rows.count, noun)
        if actual.rows.isEmpty || actual.rows == [.null] { return "Expected \(wanted), but the query found nothing." }
        if !expected.rows.isEmpty, actual.fields.isEmpty != expected.fields.isEmpty {
            return
                "Expected \(wanted), but got \(counted(actual.rows.count, actual.fields.isEmpty ? "plain value" : "document"))."
        }
        let fields = [("Missing", expected), ("Extra", actual)].filter { !$1.ownFields.isEmpty }.map { word, side in
            let names = side.fields.filter(side.ownFields.contains).prefix(ResultTable.maxColumns).map(
                ResultTable.shortened)
            return "\(word) \(inflected("field", for: names.count)): \(names.joined(separator: ", "))."
        }
        if !fields.isEmpty { return fields.joined(separator: " ") }
        if actual.count(.misplaced) > 0 {
            return "The \(noun)s are right, but they are not sorted correctly by \(listed(order))."
        }
        if expected.fields.isEmpty, actual.count(.differs) == 1 { return "This is not the expected value." }
        let counts = [
            (actual.count(.differs), "different"), (expected.count(.missing), "missing"),
            (actual.count(.extra), "extra"),
        ]
        return listed(counts.filter { $0.0 > 0 }.map { counted($0, "\($1) \(noun)") }) + "."
    }

    private mutating func matchRows() {
        let keys = keys
        if actual.ownFields.isEmpty || actual.ownFields.count < actual.fields.count {
            pair(as: .same) { keys.key(of: $0.sharedPart(ofRow: $1)) }
        }
        // The rest are paired by their first field, which is usually `_id`.
        let name =
            expected.fields.first { !expected.ownFields.contains($0) && !keys.ignores($0, in: expected.rows) } ?? ""
        let isSingle = actual.rows.count == 1 && expected.rows.count == 1
        let changed = pair(as: .differs) { side, index in
            isSingle ? .lowest : side.rows[index].document?[name].map { keys.key(of: $0, at: name) }
        }
        for (own, other) in changed.prefix(ResultTable.maxRows) {
            let (first, second) = (actual.rows[own].cells, expected.rows[other].cells)
            let fields = Set(first.keys).union(second.keys).filter { name in
                keys.significant(first[name], at: name).map { KeyString($0) }
                    != keys.significant(second[name], at: name).map { KeyString($0) }
            }
            actual.wrongFields[own] = Array(fields)
            expected.wrongFields[other] = Array(fields)
        }
        actual.marks = actual.marks.map { $0 ?? .extra }
        expected.marks = expected.marks.map { $0 ?? .missing }
    }

    /// Marks the pairs of unmarked rows that have equal keys, and returns their indices.
    @discardableResult
    private mutating func pair(as mark: ResultTable.Mark, by key: (Side, Int) -> KeyString?) -> [(Int, Int)] {
        var open: [KeyString: [Int]] = [:]
        for index in expected.rows.indices.reversed() where expected.marks[index] == nil {
            if let key = key(expected, index) { open[key, default: []].append(index) }
        }
        var pairs: [(Int, Int)] = []
        for index in actual.rows.indices where actual.marks[index] == nil {
            guard let key = key(actual, index), let other = open[key]?.popLast() else { continue }
            actual.marks[index] = mark
            expected.marks[other] = mark
            pairs.append((index, other))
        }
        return pairs
    }

    private mutating func compareOrder() {
        for field in order {
            let path = field.split(separator: ".").map(String.init)
            // As in a sort, a missing field ties with null.
            let key = { [keys] (row: BSONValue) in keys.key(of: row.asRow.value(at: path) ?? .null, at: field) }
            for index in actual.rows.indices where key(actual.rows[index]) != key(expected.rows[index]) {
                actual.marks[index] = .misplaced
                actual.wrongFields[index, default: []] += path.prefix(1)
            }
        }
    }
}

extension BSONValue {
    package var rows: [BSONValue] { array ?? [self] }

    /// A row that is not a document has the single column `value`.
    package var asRow: BSONDocument { document ?? ["value": self] }

    fileprivate var cells: [String: BSONValue] { Dictionary(asRow.map { ($0.key, $0.value) }) { first, _ in first } }
}
