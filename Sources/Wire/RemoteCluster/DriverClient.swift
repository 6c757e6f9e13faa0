import BSON
import CMongoC
import Dispatch
import Glibc

/// A client of libmongoc. Its calls block and cannot be interrupted, so it is used only on its own queue.
final class DriverClient: @unchecked Sendable {
    /// The session for commands that have none. A cursor must be continued in the session that opened it.
    let defaultSession: BSONDocument = CarrierSession.newID()

    private let library: Libmongoc
    private let address: ConnectionString
    private let queue = DispatchQueue(label: "shardlab.mongoc")
    private var client: OpaquePointer?
    private var session: CarrierSession?
    /// Transactions and cursors belong to one router, so the same one is used until it fails.
    private var router: UInt32?
    /// The replica set member that holds each open cursor.
    private var cursorServers: [Int64: UInt32] = [:]
    /// Whether to wait for a server, as during an election. An address that has never worked fails at once.
    private var waitsForServer: Bool

    init(_ library: Libmongoc, _ address: ConnectionString, waitsForServer: Bool) {
        self.library = library
        self.address = address
        self.waitsForServer = waitsForServer
    }

    func start(_ request: Request) {
        queue.async {
            do throws(DriverFailure) {
                request.finish(.success(try self.perform(request)))
            } catch {
                self.router = nil
                request.finish(.failure(error))
            }
        }
    }

    /// Closes the connections once the running command, if any, has ended.
    func close(_ group: DispatchGroup? = nil) {
        queue.async(group: group) {
            self.session?.end(as: self.defaultSession)
            if let client = self.client { self.library.mongoc_client_destroy(client) }
            (self.session, self.client) = (nil, nil)
        }
    }

    private func perform(_ request: Request) throws(DriverFailure) -> Request.Answer {
        var command: BSONDocument = request.command
        let preference: OpaquePointer? = try library.readPreference(command["$readPreference"]?.document ?? [:])
        defer { library.mongoc_read_prefs_destroy(preference) }
        let client: OpaquePointer = try openClient()
        let cursor: Int64? = command["getMore"]?.int64 ?? command["cursors"]?.array?.first?.int64
        var server: UInt32? = cursor.flatMap { cursorServers[$0] }
        if server == nil { server = try selectServer(client, preference, for: request) }
        var error = bson_error_t()
        // This connects and logs in, so that nothing slow happens between the last check for Control-C and sending.
        guard let server, let handshake = library.mongoc_client_get_handshake_description(client, server, nil, &error)
        else { throw DriverFailure(error, wasSent: false) }
        let kind: String = takeKind(of: handshake)
        if kind == "Mongos" { router = server }
        waitsForServer = true

        let options: OpaquePointer? = library.bson(["serverId": .int32(Int32(truncatingIfNeeded: server))])
        defer { library.bson_destroy(options) }
        if session == nil { session = CarrierSession(library, client: client) }
        if let session {
            try session.carry(command["lsid"]?.document ?? defaultSession, in: options)
            command["lsid"] = nil
        }
        command["$readPreference"] = nil
        guard request.beginSending() else { throw DriverFailure(.interrupted, "Stopped.") }
        let reply: BSONDocument = try send(command, to: request.database, client, preference, options)
        if let cursor { cursorServers[cursor] = nil }
        if let id = reply["cursor"]?.document?["id"]?.int64, id != 0 { cursorServers[id] = server }
        return Request.Answer(reply: reply, isFromStandalone: kind == "Standalone")
    }

    /// libmongoc does not retry a generic command.
    private func send(
        _ command: BSONDocument, to database: String, _ client: OpaquePointer, _ preference: OpaquePointer?,
        _ options: OpaquePointer?
    ) throws(DriverFailure) -> BSONDocument {
        guard let body = library.bson(command) else { throw DriverFailure(.invalid, "The command is too large.") }
        let size = Int(SHARDLAB_BSON_BYTES)
        let reply = UnsafeMutableRawPointer.allocate(byteCount: size, alignment: size)
        var error = bson_error_t()
        _ = library.mongoc_client_command_with_opts(client, database, body, preference, options, .init(reply), &error)
        let bytes: [UInt8] = library.bytes(of: .init(reply))
        library.bson_destroy(.init(reply))
        library.bson_destroy(body)
        reply.deallocate()
        guard let document = try? BSONDocument(bytes: bytes) else {
            throw DriverFailure(
                .invalid,
                "The command ran, but its reply has a deprecated BSON type, invalid UTF-8 or more than 100 levels.")
        }
        guard document["ok"] != nil else { throw DriverFailure(error, wasSent: true) }
        return document
    }

    private func openClient() throws(DriverFailure) -> OpaquePointer {
        if let client { return client }
        var error = bson_error_t()
        guard let uri = library.mongoc_uri_new_with_error(address.textForDriver, &error) else {
            throw DriverFailure(.invalid, "The user name or the password is not valid.")
        }
        defer { library.mongoc_uri_destroy(uri) }
        guard let opened = library.mongoc_client_new_from_uri_with_error(uri, &error) else {
            throw DriverFailure(error, wasSent: false)
        }
        // In version 2, server error codes have a separate domain.
        _ = library.mongoc_client_set_error_api(opened, 2)
        client = opened
        return opened
    }

    private func selectServer(
        _ client: OpaquePointer, _ preference: OpaquePointer?, for request: Request
    ) throws(DriverFailure) -> UInt32 {
        let timeoutMs = Int(address.option("serverselectiontimeoutms").flatMap { Int32($0) } ?? 30_000)
        let deadline: DispatchTime = .now() + .milliseconds(waitsForServer ? timeoutMs : 0)
        var error = bson_error_t()
        var selected: OpaquePointer? = library.mongoc_client_select_server(client, false, preference, &error)
        while selected == nil, DispatchTime.now() < deadline, !request.isCancelled {
            usleep(250_000)
            var later = bson_error_t()
            selected = library.mongoc_client_select_server(client, false, preference, &later)
        }
        guard let selected else { throw DriverFailure(error, wasSent: false) }
        let id: UInt32 = library.mongoc_server_description_id(selected)
        library.mongoc_server_description_destroy(selected)
        guard let router, router != id, let known = library.mongoc_client_get_server_description(client, router)
        else { return id }
        return takeKind(of: known) == "Mongos" ? router : id
    }

    /// The server's type, such as "Mongos", "RSPrimary" or "Standalone". Destroys the description.
    private func takeKind(of description: OpaquePointer) -> String {
        defer { library.mongoc_server_description_destroy(description) }
        return library.mongoc_server_description_type(description).map { String(cString: $0) } ?? ""
    }
}
