import CPostgres
import Foundation

/// The server's answer to one statement, in the text format.
struct PostgresResult {
    var rows: [Row] = []
    var changesCount = 0
}

extension PostgresResult {
    init(_ result: OpaquePointer, _ libpq: Libpq) {
        changesCount = libpq.PQcmdTuples(result).map { strtol($0, nil, 10) } ?? 0
        let count: Int32 = libpq.PQntuples(result)
        guard count > 0 else { return }
        let indices: Range<Int32> = 0..<libpq.PQnfields(result)
        let columns = Row.Columns(indices.map { libpq.PQfname(result, $0).map { String(cString: $0) } ?? "" })
        let types: [Oid] = indices.map { libpq.PQftype(result, $0) }
        rows.reserveCapacity(Int(count))
        for row in 0..<count {
            let values: [SQLValue] = indices.map { column in
                guard libpq.PQgetisnull(result, row, column) == 0, let text = libpq.PQgetvalue(result, row, column)
                else { return .null }
                return Self.value(text, length: Int(libpq.PQgetlength(result, row, column)), type: types[Int(column)])
            }
            rows.append(Row(columns: columns, values: values))
        }
    }

    /// The case labels are type OIDs from the `pg_type` catalogue.
    private static func value(_ text: UnsafePointer<CChar>, length: Int, type: Oid) -> SQLValue {
        let bytes = UnsafeRawBufferPointer(start: text, count: length)
        switch type {
        case 16: return .integer(bytes.first == UInt8(ascii: "t") ? 1 : 0)
        case 17: return .blob(data(hex: bytes))
        case 20, 21, 23: return .integer(Int64(strtol(text, nil, 10)))
        case 700, 701: return Double(String(cString: text)).map(SQLValue.real) ?? .null
        case 1700:
            // The sum of integers has this type, and is an integer in SQLite.
            let number = String(cString: text)
            return Int64(number).map(SQLValue.integer) ?? Double(number).map(SQLValue.real) ?? .null
        default: return .text(String(decoding: bytes, as: UTF8.self))
        }
    }

    /// Decodes the `bytea` hex format: `\x`, then two digits per byte.
    private static func data(hex: UnsafeRawBufferPointer) -> Data {
        func digit(_ index: Int) -> UInt8 { hex[index] & 0xF + (hex[index] >> 6) * 9 }
        var data = Data(count: max(0, hex.count / 2 - 1))
        data.withUnsafeMutableBytes { (bytes: UnsafeMutableRawBufferPointer) in
            for index in bytes.indices { bytes[index] = digit(2 * index + 2) << 4 | digit(2 * index + 3) }
        }
        return data
    }
}
