import CPostgres
import Foundation
package import SQLCore

/// A connection to PostgreSQL through libpq. Its methods block.
///
/// One thread uses it at a time.
package final class PostgresConnection: SQLConnection, @unchecked Sendable {
    private static let library: shardlab_postgres_library? = {
        var library = shardlab_postgres_library()
        return shardlab_postgres_load(&library) ? library : nil
    }()

    package let dialect: Dialect = .postgres
    private let libpq: shardlab_postgres_library
    private let handle: OpaquePointer
    /// The names of prepared statements, by their text.
    private var prepared: [String: String] = [:]

    package init(_ url: PostgresURL) throws(PostgresError) {
        guard let libpq = Self.library else { throw .libraryMissing }
        // The URL overrides the settings before it.
        let settings: [(String, String)] = [
            ("connect_timeout", "5"), ("fallback_application_name", "shardlab"), ("dbname", url.textWithPassword),
            ("client_encoding", "UTF8"),
        ]
        let opened: OpaquePointer? = Self.withPointers(settings.map { Self.terminated($0.0) } + [nil]) { names in
            Self.withPointers(settings.map { Self.terminated($0.1) } + [nil]) { libpq.PQconnectdbParams(names, $0, 1) }
        }
        guard let opened else { throw .unreachable("out of memory") }
        (self.libpq, handle) = (libpq, opened)
        guard libpq.PQstatus(handle) == CONNECTION_OK else { throw .unreachable(lastMessage) }
        _ = libpq.PQsetNoticeProcessor(handle, { _, _ in }, nil)
    }

    deinit { libpq.PQfinish(handle) }

    /// Whether it is open, and not within a transaction.
    package var isIdle: Bool { libpq.PQtransactionStatus(handle) == PQTRANS_IDLE }

    /// Arguments are sent without a type, so that the server infers it.
    package func run(_ statement: String, _ arguments: [SQLValue]) throws(PostgresError) -> QueryResult {
        let name: String = try prepare(statement)
        let values: [[UInt8]?] = arguments.map(Self.encoded)
        let lengths: [Int32] = values.map { Int32(($0?.count ?? 1) - 1) }
        let formats: [Int32] = arguments.map { if case .blob = $0 { 1 } else { 0 } }
        return try result(
            Self.withPointers(values) {
                libpq.PQexecPrepared(handle, name, Int32(values.count), $0, lengths, formats, 0)
            })
    }

    /// Returns the empty name of a temporary statement once the cache is full.
    private func prepare(_ statement: String) throws(PostgresError) -> String {
        if let name = prepared[statement] { return name }
        let name: String = prepared.count < Database.maxCachedStatements ? "s\(prepared.count)" : ""
        _ = try result(libpq.PQprepare(handle, name, statement, 0, nil))
        if !name.isEmpty { prepared[statement] = name }
        return name
    }

    private func result(_ result: OpaquePointer?) throws(PostgresError) -> QueryResult {
        defer { libpq.PQclear(result) }
        guard [PGRES_COMMAND_OK, PGRES_TUPLES_OK].contains(libpq.PQresultStatus(result)) else {
            let field: (Unicode.Scalar) -> String? = { [libpq] in
                libpq.PQresultErrorField(result, Int32($0.value)).map { String(cString: $0) }
            }
            guard libpq.PQstatus(handle) == CONNECTION_OK, let code = field("C") else {
                throw .unreachable(lastMessage)
            }
            throw .statement(code: code, message: field("M") ?? "")
        }
        let indices: Range<Int32> = 0..<libpq.PQnfields(result)
        let columns = Row.Columns(indices.map { libpq.PQfname(result, $0).map { String(cString: $0) } ?? "" })
        let rows: [Row] = (0..<libpq.PQntuples(result)).map { row in
            Row(columns: columns, values: indices.map { value(result, row, $0) })
        }
        return QueryResult(rows: rows, changesCount: libpq.PQcmdTuples(result).map { strtol($0, nil, 10) } ?? 0)
    }

    /// The numbers are the ids of the types in the catalogue `pg_type`.
    private func value(_ result: OpaquePointer?, _ row: Int32, _ column: Int32) -> SQLValue {
        guard libpq.PQgetisnull(result, row, column) == 0, let text = libpq.PQgetvalue(result, row, column) else {
            return .null
        }
        let bytes = UnsafeRawBufferPointer(start: text, count: Int(libpq.PQgetlength(result, row, column)))
        switch libpq.PQftype(result, column) {
        case 16: return .integer(bytes.first == UInt8(ascii: "t") ? 1 : 0)
        case 17: return .blob(Self.data(hex: bytes.dropFirst(2)))
        case 20, 21, 23: return .integer(Int64(strtol(text, nil, 10)))
        case 700, 701, 1700: return Double(String(cString: text)).map(SQLValue.real) ?? .null
        default: return .text(String(decoding: bytes, as: UTF8.self))
        }
    }

    private var lastMessage: String {
        let message: String = libpq.PQerrorMessage(handle).map { String(cString: $0) } ?? ""
        return String(message.prefix { $0 != "\n" })
    }

    private static func data(hex: Slice<UnsafeRawBufferPointer>) -> Data {
        let digit: (UInt8) -> UInt8 = { $0 & 0xF + ($0 >> 6) * 9 }
        return Data(
            stride(from: hex.startIndex, to: hex.endIndex - 1, by: 2).map { digit(hex[$0]) << 4 | digit(hex[$0 + 1]) })
    }

    private static func encoded(_ value: SQLValue) -> [UInt8]? {
        switch value {
        case .null: nil
        case .integer(let number): terminated(String(number))
        case .real(let number): terminated(String(number))
        case .text(let text): terminated(text)
        case .blob(let bytes): Array(bytes) + [0]
        }
    }

    private static func terminated(_ text: String) -> [UInt8] { Array(text.utf8) + [0] }

    private static func withPointers<T>(_ values: [[UInt8]?], _ body: ([UnsafePointer<CChar>?]) -> T) -> T {
        values.flatMap { $0 ?? [] }.withUnsafeBytes { joined in
            var next: UnsafePointer<CChar>? = joined.baseAddress?.assumingMemoryBound(to: CChar.self)
            return body(
                values.map { value in
                    defer { next = next?.advanced(by: value?.count ?? 0) }
                    return value == nil ? nil : next
                })
        }
    }
}
