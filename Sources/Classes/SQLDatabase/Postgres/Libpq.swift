import CPostgres

/// The functions of libpq, which is loaded on first use.
typealias Libpq = shardlab_postgres_library

extension Libpq {
    private static let shared: Libpq? = {
        var library = Libpq()
        return shardlab_postgres_load(&library) ? library : nil
    }()

    static func load() throws(PostgresError) -> Libpq {
        guard let shared else { throw .refused("libpq 14 or later is not installed; on Debian, install libpq5") }
        return shared
    }

    /// Blocks for at most `timeouts.connect` for each address.
    func connect(to url: PostgresURL, _ timeouts: PostgresTimeouts) throws(PostgresError) -> OpaquePointer {
        // libpq's own message would quote the part that it cannot read.
        guard url.isSafeToOpen, let options = PQconninfoParse(url.textWithPassword, nil) else {
            throw .refused(
                "the URL is malformed or has an unknown parameter; percent-encode characters such as @ / ? & in the password"
            )
        }
        PQconninfoFree(options)
        guard let handle = Self.withParameters(url, timeouts, { PQconnectdbParams($0, $1, 1) }) else {
            throw .unreachable("out of memory")
        }
        if PQstatus(handle) == CONNECTION_OK { return handle }
        let message: String = lastMessage(handle)
        PQfinish(handle)
        // libpq has no error codes for this. A server that is starting or stopping also answers with FATAL.
        let isRefusal: Bool = message.contains("FATAL:") && !message.contains("the database system is")
        throw isRefusal || message.contains("no password supplied") ? .refused(message) : .unreachable(message)
    }

    /// Whether the server responds to a new connection, if only to refuse it.
    func isResponding(_ url: PostgresURL, _ timeouts: PostgresTimeouts) -> Bool {
        Self.withParameters(url, timeouts) { PQpingParams($0, $1, 1) } != PQPING_NO_RESPONSE
    }

    /// Its first line, without the address, which the caller's message has already.
    func lastMessage(_ handle: OpaquePointer) -> String {
        let line: Substring = (PQerrorMessage(handle).map { String(cString: $0) } ?? "").prefix { $0 != "\n" }
        let reason: Substring = line.firstRange(of: " failed: ").map { line[$0.upperBound...] } ?? line
        return (line.hasPrefix("connection to server") ? reason : line).split(separator: " ").joined(separator: " ")
    }

    /// The URL overrides the parameters before it. The kernel notices within 15 s that the network has dropped.
    private static func withParameters<T>(
        _ url: PostgresURL, _ timeouts: PostgresTimeouts,
        _ body: ([UnsafePointer<CChar>?], [UnsafePointer<CChar>?]) -> T
    ) -> T {
        let parameters: [(String, String)] = [
            ("connect_timeout", "\(timeouts.connect)"), ("fallback_application_name", "shardlab"),
            ("keepalives_idle", "10"), ("keepalives_interval", "2"), ("tcp_user_timeout", "15000"),
            ("dbname", url.textWithPassword), ("client_encoding", "UTF8"),
        ]
        var (names, values) = (CStrings(), CStrings())
        for (name, value) in parameters {
            names.append(name.utf8)
            values.append(value.utf8)
        }
        names.appendNull()
        return names.withPointers { names in values.withPointers { body(names, $0) } }
    }
}

/// A C array of strings, some of which may be NULL.
struct CStrings {
    private var bytes: [UInt8] = []
    private var offsets: [Int?] = []
    /// Without the terminator.
    private(set) var lengths: [Int32] = []

    mutating func append(_ string: some Collection<UInt8>) {
        offsets.append(bytes.count)
        lengths.append(Int32(clamping: string.count))
        bytes.append(contentsOf: string)
        bytes.append(0)
    }

    mutating func appendNull() {
        offsets.append(nil)
        lengths.append(0)
    }

    func withPointers<T>(_ body: ([UnsafePointer<CChar>?]) -> T) -> T {
        bytes.withUnsafeBytes { buffer in
            let start: UnsafePointer<CChar>? = buffer.baseAddress?.assumingMemoryBound(to: CChar.self)
            return body(offsets.map { offset in offset.flatMap { start?.advanced(by: $0) } })
        }
    }
}
