package import BSON
package import ShardCluster
package import SimKernel

/// What an external client, such as a driver, does to a sandbox.
package enum ClientEvent: Sendable, Hashable {
    /// `nonce` is random text that becomes part of SCRAM's nonces.
    case opened(ClientID, application: String?, nonce: String)
    case command(ClientCommand)
    case closed(ClientID)
}

/// A command from a connection, which has at most one in progress.
package struct ClientCommand: Sendable, Hashable {
    package let client: ClientID
    package let node: NodeAddress
    package let database: String
    package let document: BSONDocument

    package init(client: ClientID, node: NodeAddress, database: String, document: BSONDocument) {
        self.client = client
        self.node = node
        self.database = database
        self.document = document
    }
}

/// The outcome of a client's command.
package struct ClientAnswer: Sendable, Hashable {
    package let client: ClientID
    /// Nil if the connection is closed instead.
    package let reply: BSONDocument?
    /// The modelled latency that has not passed yet.
    package let latency: Micros

    package init(client: ClientID, reply: BSONDocument?, latency: Micros = 0) {
        self.client = client
        self.reply = reply
        self.latency = latency
    }
}
