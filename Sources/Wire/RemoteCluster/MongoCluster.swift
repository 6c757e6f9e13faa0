package import BSON
import Foundation
package import LabShell
package import SimKernel

/// A real cluster, through libmongoc.
package final class MongoCluster: RemoteCluster {
    private let library: Libmongoc
    private let first: Endpoint
    private var others: [String: Endpoint] = [:]
    private let readPassword: () -> String?

    /// The options of the connection string that the driver does not know.
    package let ignoredOptions: [String]

    /// Does not connect yet.
    ///
    /// - Parameters:
    ///   - password: for a user that `uri` names without one.
    ///   - readPassword: asks for a password; nil if that is not possible.
    package init(uri: String, password: String?, readPassword: @escaping () -> String?) throws(RemoteError) {
        library = try Libmongoc.load()
        self.readPassword = readPassword
        let address: ConnectionString = try Self.address(uri, library) { password ?? readPassword() }
        ignoredOptions = try library.validate(address)
        first = Endpoint(library, address)
    }

    private static func address(
        _ text: String, _ library: Libmongoc, password: () -> String?
    ) throws(RemoteError) -> ConnectionString {
        var address = try ConnectionString(text)
        if address.lacksPassword {
            guard let given = password() else {
                throw RemoteError("\(address.textWithoutSecrets) names a user, but no password was given.")
            }
            address.setPassword(given)
        }
        try library.validate(address)
        return address
    }

    /// Aborts open transactions and disconnects; does not wait long for a server.
    package func close() {
        let group = DispatchGroup()
        for endpoint in [first] + others.values { endpoint.close(group) }
        _ = group.wait(timeout: .now() + .seconds(2))
    }

    package var address: String { first.address.textWithoutSecrets }
    package var now: Micros { Micros(DispatchTime.now().uptimeNanoseconds / 1_000) }
    package var date: Int64 { Int64(Date().timeIntervalSince1970 * 1_000) }

    package func open(_ address: String) -> Result<String, RemoteError> {
        Result { () throws(RemoteError) in node(for: try Self.address(address, library, password: readPassword)) }
    }

    package func open(member host: String) -> Result<String, RemoteError> {
        let address: ConnectionString = first.address.member(host)
        return Result { () throws(RemoteError) in try library.validate(address) }.map { _ in node(for: address) }
    }

    /// Equal addresses share their clients. After `db.auth`, or with another password, the name gets a number.
    private func node(for address: ConnectionString) -> String {
        if let known = others.first(where: { $0.value.address == address }) { return known.key }
        let plain: String = address.textWithoutSecrets
        let name: String = others[plain] == nil ? plain : "\(plain) (\(others.count + 1))"
        others[name] = Endpoint(library, address)
        return name
    }

    private func endpoint(_ node: String?) -> Endpoint? { node == nil ? first : node.flatMap { others[$0] } }

    private static let unknownNode: BSONDocument = DriverFailure(.invalid, "This connection is not open.").reply(to: [:]
    )

    package func run(_ command: BSONDocument, database: String, on node: String?, timeout: Micros?) -> BSONDocument {
        guard let endpoint = endpoint(node) else { return Self.unknownNode }
        // Drop the credentials, or libmongoc would log in again on its next connection.
        if command.firstKey == "logout" { return endpoint.reconnect(to: endpoint.address.withoutCredentials) }
        return endpoint.run(command, database: database, timeout: timeout)
    }

    package func logIn(_ user: String, password: String, database: String, on node: String?) -> BSONDocument {
        guard let endpoint = endpoint(node) else { return Self.unknownNode }
        return endpoint.reconnect(to: endpoint.address.loggedIn(as: user, password: password, database: database))
    }

    package func supportsRetryableWrites(on node: String?) -> Bool { endpoint(node)?.supportsRetryableWrites ?? false }

    package func wait(_ span: Micros) {
        let (start, stop): (Micros, StopRequest) = (now, StopRequest.current)
        while now - start < span, !stop.isRequested { usleep(UInt32(clamping: min(span - (now - start), 20_000))) }
    }

    package func askForPassword() -> String? { readPassword() }
}
