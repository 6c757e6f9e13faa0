import BSON
import CMongoC

/// Makes libmongoc send the session id that the shell has chosen.
///
/// The shell implements sessions and transactions itself. libmongoc adds an `lsid` to every command, and has no option
/// to leave it out or to choose it. So one of its sessions is kept, and its id is overwritten before each command.
struct CarrierSession {
    private let library: Libmongoc
    private let session: OpaquePointer

    /// Nil if the server has no sessions; then libmongoc adds nothing.
    init?(_ library: Libmongoc, client: OpaquePointer) {
        let options: OpaquePointer? = library.mongoc_session_opts_new()
        defer { library.mongoc_session_opts_destroy(options) }
        library.mongoc_session_opts_set_causal_consistency(options, false)
        var error = bson_error_t()
        guard let session = library.mongoc_client_start_session(client, options, &error) else { return nil }
        self.library = library
        self.session = session
    }

    static func newID() -> BSONDocument {
        var bytes: [UInt8] = (0..<16).map { _ in UInt8.random(in: .min ... .max) }
        bytes[6] = bytes[6] & 0x0F | 0x40
        bytes[8] = bytes[8] & 0x3F | 0x80
        return ["id": .binary(BSONBinary(subtype: 4, bytes: bytes))]
    }

    /// Adds the session to the options of a command.
    func carry(_ lsid: BSONDocument, in options: OpaquePointer?) throws(DriverFailure) {
        guard overwriteID(with: lsid) else { throw DriverFailure(.invalid, "lsid must have the form { id: UUID() }.") }
        var error = bson_error_t()
        guard library.mongoc_client_session_append(session, options, &error) else {
            throw DriverFailure(.invalid, error.text)
        }
    }

    /// When its client is destroyed, libmongoc ends the session with this id on the server.
    func end(as lsid: BSONDocument) {
        _ = overwriteID(with: lsid)
        library.mongoc_client_session_destroy(session)
    }

    /// Overwrites the session's id. False if the documents differ in anything but the UUID's 16 bytes.
    private func overwriteID(with lsid: BSONDocument) -> Bool {
        let own: OpaquePointer? = library.mongoc_client_session_get_lsid(session)
        let (old, new): ([UInt8], [UInt8]) = (library.bytes(of: own), lsid.bytes)
        guard old.count == new.count, old.dropLast(17) == new.dropLast(17), let data = library.bson_get_data(own) else {
            return false
        }
        UnsafeMutablePointer(mutating: data).update(from: new, count: new.count)
        return true
    }
}
