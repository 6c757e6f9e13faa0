/// Several columns selected as one text, for queries that return a row for every learner.
///
/// Decoding a column in GRDB costs more than the query does, and the store is locked meanwhile. A packed row is split
/// after the lock is released.
enum PackedRow {
    private static let separator: UInt8 = 0x1F

    /// An SQL expression. NULL becomes an empty field.
    static func column(_ columns: [String]) -> String {
        columns.map { "COALESCE(CAST(\($0) AS TEXT), '')" }.joined(separator: " || '\(Unicode.Scalar(separator))' || ")
    }

    /// There are more fields than columns if a value contains the separator.
    static func fields(_ row: String) -> [String] {
        var row = row
        return row.withUTF8 { bytes in
            var (fields, start) = ([String](), 0)
            for index in 0...bytes.count where index == bytes.count || bytes[index] == separator {
                fields.append(String(decoding: UnsafeBufferPointer(rebasing: bytes[start..<index]), as: UTF8.self))
                start = index + 1
            }
            return fields
        }
    }
}
