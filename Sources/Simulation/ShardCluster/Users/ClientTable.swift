import BSON

/// A client's connection to the cluster.
package struct ClientID: Sendable, Hashable {
    let number: Int32

    package init(_ number: Int32) { self.number = number }

    /// The cluster itself and the platform, which need no login.
    package static let trusted = ClientID(-1)
    /// The platform's drivers that have not logged in. Those with a login have lower numbers.
    static let anonymous = ClientID(-2)
    /// The learner's shell.
    package static let shell = ClientID(0)

    /// Whether its commands come from the simulation, and not from the learner's shell or driver.
    var isSimulated: Bool { number < 0 }

    /// An external client, such as a driver, by the number of its connection.
    package init(connection: Int) {
        number = Self.firstExternal + Int32(connection.magnitude % UInt(Int32.max - Self.firstExternal))
    }

    /// Nil unless the client is external.
    package var connection: Int? { number >= Self.firstExternal ? Int(number - Self.firstExternal) : nil }

    /// Above the IDs of connections to manually started processes.
    private static let firstExternal: Int32 = 200_000_000
}

/// The state of all external connections, and of other clients that are logged in or logging in.
struct ClientTable: Sendable {
    struct Client: Sendable {
        let id: ClientID
        var users: [AccountName] = []
        var conversation: ScramConversation?
        /// `client.application.name` of the handshake.
        var application: String?
        /// Makes SCRAM's nonces unpredictable for someone who knows the seed.
        var nonce = ""
    }

    /// What `failCommand` does to the connection of an external client, once its command has a reply.
    struct Failure: Sendable {
        let client: ClientID
        let closesConnection: Bool
    }

    private var clients: [Client] = []
    var failures: [Failure] = []

    func users(of id: ClientID) -> [AccountName] { clients.first { $0.id == id }?.users ?? [] }

    subscript(id: ClientID) -> Client {
        get { clients.first { $0.id == id } ?? Client(id: id) }
        set {
            clients.removeAll { $0.id == id }
            if !newValue.users.isEmpty || newValue.conversation != nil || id.connection != nil {
                clients.append(newValue)
            }
        }
    }

    /// The platform's client that is logged in as this user. Creates it if needed.
    mutating func platformClient(of user: AccountName) -> ClientID {
        if let known = clients.first(where: { $0.id.isSimulated && $0.users.first == user }) { return known.id }
        let id = ClientID(clients.reduce(ClientID.anonymous.number) { min($0, $1.id.number) } - 1)
        clients.append(Client(id: id, users: [user]))
        return id
    }

    /// Ends the logins of dropped users, so that a new user with the same name does not inherit them.
    mutating func logOut(where isDropped: (AccountName) -> Bool) {
        for index in clients.indices {
            clients[index].users.removeAll(where: isDropped)
            guard let login = clients[index].conversation, isDropped(login.account) else { continue }
            clients[index].conversation = nil
        }
    }

    /// Drops a closed connection with its login.
    mutating func close(_ id: ClientID) {
        clients.removeAll { $0.id == id }
        failures.removeAll { $0.client == id }
    }
}
