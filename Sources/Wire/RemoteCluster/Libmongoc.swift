import BSON
import CMongoC
import LabShell
import Synchronization

/// The functions of libmongoc, which is loaded on first use.
typealias Libmongoc = shardlab_mongoc_library

extension Libmongoc {
    /// Collects unknown URI options during `validate`, since the library reports them only in its log.
    private static let unknownOptions = Mutex<[String]?>(nil)
    /// Ignoring a misspelled option that contains one of these would weaken the connection's security.
    private static let securityWords: [String] = ["tls", "tsl", "ssl", "auth"]

    private static let shared: Libmongoc? = {
        var library = Libmongoc()
        guard shardlab_mongoc_load(&library) else { return nil }
        library.mongoc_log_set_handler(
            { _, _, message, _ in
                guard let text = message.map({ String(cString: $0) }), text.hasPrefix("Unsupported URI option") else {
                    return
                }
                let name = String(text.split(separator: "\"").dropFirst().first ?? "")
                Libmongoc.unknownOptions.withLock { $0?.append(name) }
            }, nil)
        library.mongoc_init()
        return library
    }()

    static func load() throws(RemoteError) -> Libmongoc {
        guard let shared else {
            throw RemoteError(
                "--uri needs libmongoc, the MongoDB C driver, in version 1.21 to 2.x. "
                    + "On Debian, install libmongoc-1.0-0 or libmongoc2-2.")
        }
        return shared
    }

    /// Returns the names of the options that the library ignores.
    @discardableResult
    func validate(_ address: ConnectionString) throws(RemoteError) -> [String] {
        Self.unknownOptions.withLock { $0 = [] }
        defer { Self.unknownOptions.withLock { $0 = nil } }
        var error = bson_error_t()
        guard let uri = mongoc_uri_new_with_error(address.textForDriver, &error) else {
            // The library's message may quote the whole string.
            let reason: String = address.hasSecret ? "" : ": \(error.text)"
            throw RemoteError("\(address.textWithoutSecrets) is not a valid connection string\(reason).")
        }
        mongoc_uri_destroy(uri)
        let ignored: [String] = Self.unknownOptions.withLock { $0 ?? [] }
        for name in ignored where Self.securityWords.contains(where: { name.lowercased().contains($0) }) {
            throw RemoteError("Unsupported URI option \"\(name)\".")
        }
        return ignored
    }

    /// Copies a document into a `bson_t`, which the caller must destroy.
    func bson(_ document: BSONDocument) -> OpaquePointer? { bson_new_from_data(document.bytes, document.bytes.count) }

    func bytes(of bson: OpaquePointer?) -> [UInt8] {
        guard let data = bson_get_data(bson) else { return [] }
        let count = Int32(littleEndian: UnsafeRawPointer(data).loadUnaligned(as: Int32.self))
        return Array(UnsafeBufferPointer(start: data, count: max(Int(count), 0)))
    }

    /// Converts a `$readPreference` document. The caller must destroy the result.
    func readPreference(_ preference: BSONDocument) throws(DriverFailure) -> OpaquePointer? {
        let modes: [String: mongoc_read_mode_t] = [
            "primary": 1, "secondary": 2, "primaryPreferred": 5, "secondaryPreferred": 6, "nearest": 10,
        ]
        let invalid = DriverFailure(.invalid, "Invalid read preference: \(preference)")
        guard let mode = modes[preference["mode"]?.string ?? "primary"] else { throw invalid }
        let result: OpaquePointer? = mongoc_read_prefs_new(mode)
        if let tags = preference["tags"]?.array {
            let list: OpaquePointer? = bson(BSONDocument(tags.enumerated().map { (String($0), $1) }))
            mongoc_read_prefs_set_tags(result, list)
            bson_destroy(list)
        }
        if let seconds = preference["maxStalenessSeconds"]?.int64 {
            mongoc_read_prefs_set_max_staleness_seconds(result, seconds)
        }
        guard mongoc_read_prefs_is_valid(result) else {
            mongoc_read_prefs_destroy(result)
            throw invalid
        }
        return result
    }
}

extension bson_error_t {
    var text: String { withUnsafePointer(to: self) { String(cString: shardlab_mongoc_message($0)) } }
}
