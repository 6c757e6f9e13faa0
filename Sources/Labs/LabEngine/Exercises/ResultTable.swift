import BSON
import LabFormat
import Wording

/// The rows of a result as text. If there are too many rows or columns, it keeps those that differ.
package struct ResultTable: Sendable, Hashable, Encodable {
    package enum Mark: String, Sendable, Encodable {
        case same, differs, extra, missing, misplaced
    }

    package struct Cell: Sendable, Hashable, Encodable {
        package let text: String
        package let isWrong: Bool
    }

    package struct Row: Sendable, Hashable, Encodable {
        package let mark: Mark?
        package let cells: [Cell]
    }

    static let maxRows: Int = TableRows.maxRows
    static let maxColumns: Int = TableRows.maxColumns
    private static let maxCellLength: Int = 200

    package let columns: [Cell]
    package let rows: [Row]
    /// Such as "3 documents" or "50 of 120 documents".
    package let size: String

    /// - Parameters:
    ///   - count: The size of the whole result, if `side` has only its first rows.
    ///   - kept: Fields to show even if there are too many.
    ///   - omitted: Fields to leave out, unless there are no others.
    init(
        _ side: ResultComparison.Side, of count: Int? = nil, keeping kept: [String] = [],
        omitting omitted: [String] = [],
        subject: DataChange.Subject = .document
    ) {
        let count = count ?? side.rows.count
        let shown = Self.indices(side.rows.indices, limit: Self.maxRows) { side.marks[$0] != .same }
        let hasValues = shown.contains { side.rows[$0].document == nil } && !side.fields.contains("value")
        let edited = Set(shown.flatMap(side.editedFields))
        let compared = side.fields.filter { !omitted.contains($0) }
        let fields =
            (compared.isEmpty ? side.fields : compared) + edited.subtracting(side.fields).sorted()
            + (hasValues ? ["value"] : [])
        let wrong = side.ownFields.union(shown.flatMap { side.wrongFields[$0] ?? [] } + kept).union(edited)
        let names = Self.indices(fields.indices, limit: Self.maxColumns) { wrong.contains(fields[$0]) }.map {
            fields[$0]
        }
        columns = names.map {
            Cell(text: Self.shortened(side.originalNames[$0] ?? $0), isWrong: side.ownFields.contains($0))
        }
        rows = shown.map { index in
            let row = side.rows[index].asRow
            let cells = names.map { name in
                Cell(
                    text: Self.cell(name, of: row, previous: side.previous.isEmpty ? row : side.previous[index]),
                    isWrong: side.ownFields.contains(name) || side.wrongFields[index]?.contains(name) == true)
            }
            return Row(mark: side.marks[index], cells: cells)
        }
        let total = hasValues ? counted(count, "value") : counted(count, subject.rawValue, plural: subject.plural)
        size =
            (shown.count < count ? "\(shown.count) of \(total)" : total)
            + (names.count < fields.count ? ", \(names.count) of \(fields.count) fields" : "")
    }

    private static func indices(_ all: Range<Int>, limit: Int, preferring isPreferred: (Int) -> Bool) -> [Int] {
        (all.filter(isPreferred) + all.filter { !isPreferred($0) }).prefix(limit).sorted()
    }

    static func shortened(_ text: String) -> String {
        let start = String(text.unicodeScalars.prefix(maxCellLength))
        return start.utf8.count < text.utf8.count ? start + "…" : start
    }

    /// A field that a write has changed shows both values: "open → paid".
    private static func cell(_ name: String, of row: BSONDocument, previous: BSONDocument) -> String {
        guard row[name] != previous[name] else { return row[name].map(cell) ?? "" }
        return [previous, row].map { $0[name].map(cell) ?? "(none)" }.joined(separator: " → ")
    }

    /// A string has quotes only if it could be mistaken for another value.
    private static func cell(_ value: BSONValue) -> String {
        guard let string = value.string.map(shortened), string.first?.isLetter == true, string == string.trimmed,
            !["true", "false", "null"].contains(string)
        else { return shortened(text(value)) }
        return string
    }

    static func text(_ value: BSONValue) -> String {
        switch value {
        case .array(let values): return "[" + values.prefix(maxCellLength).map(text).joined(separator: ", ") + "]"
        case .document(let fields):
            return "{ " + fields.prefix(maxCellLength).map { "\($0.key): \(text($0.value))" }.joined(separator: ", ")
                + " }"
        case .objectID(let id): return "ObjectId(\(id.hex))"
        case .javascript(let code): return code
        case .date(let milliseconds):
            return CalendarTime.text(milliseconds: milliseconds)?.replacing("T00:00:00Z", with: "")
                ?? ExtendedJSON.relaxed(value)
        default: return value.int64?.description ?? value.double?.description ?? ExtendedJSON.relaxed(value)
        }
    }
}
