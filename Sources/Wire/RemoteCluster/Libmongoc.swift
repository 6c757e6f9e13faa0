import BSON
import CMongoC
import LabShell
import Synchronization

/// The functions of libmongoc, which is loaded on first use.
typealias Libmongoc = shardlab_mongoc_library

extension Libmongoc {
    /// The library reports an unknown option only in its log.
    private static let unknownOption = Mutex<String?>(nil)

    private static let shared: Libmongoc? = {
        var library = Libmongoc()
        guard shardlab_mongoc_load(&library) else { return nil }
        library.mongoc_log_set_handler(
            { _, _, message, _ in
                guard let text = message.map({ String(cString: $0) }), text.hasPrefix("Unsupported URI option") else {
                    return
                }
                Libmongoc.unknownOption.withLock { $0 = text }
            }, nil)
        library.mongoc_init()
        return library
    }()

    static func load() throws(RemoteError) -> Libmongoc {
        guard let shared else {
            throw RemoteError(
                "--uri needs libmongoc, the MongoDB C driver, in a version from 1.21 to 1.30. "
                    + "On Debian, install libmongoc-1.0-0.")
        }
        return shared
    }

    func validate(_ address: ConnectionString) throws(RemoteError) {
        Self.unknownOption.withLock { $0 = nil }
        var error = bson_error_t()
        guard let uri = mongoc_uri_new_with_error(address.textForDriver, &error) else {
            // The library's message may quote the whole string.
            let reason: String = address.hasSecret ? "" : ": \(error.text)"
            throw RemoteError("\(address.textWithoutSecrets) is not a valid connection string\(reason).")
        }
        mongoc_uri_destroy(uri)
        if let warning = Self.unknownOption.withLock({ $0 }) { throw RemoteError(warning + ".") }
    }

    /// The caller destroys it.
    func bson(_ document: BSONDocument) -> OpaquePointer? { bson_new_from_data(document.bytes, document.bytes.count) }

    func bytes(of bson: OpaquePointer?) -> [UInt8] {
        guard let data = bson_get_data(bson) else { return [] }
        let count = Int32(littleEndian: UnsafeRawPointer(data).loadUnaligned(as: Int32.self))
        return Array(UnsafeBufferPointer(start: data, count: max(Int(count), 0)))
    }

    /// From `$readPreference`. The caller destroys it.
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
