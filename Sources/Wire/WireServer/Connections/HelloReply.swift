import BSON
import MongoWire
import ShardCluster

/// A node's hello as a driver needs it: with addresses that it can connect to, and the fields of the handshake.
struct HelloReply {
    let request: BSONDocument
    let node: ServedNode
    let registry: ConnectionRegistry
    let connection: Int
    /// The address at which the client has reached this machine.
    let host: String
    /// A newer reply than the node's description.
    let fresh: BSONDocument?

    var document: BSONDocument {
        var reply = BSONDocument()
        for (name, value) in node.description.hello {
            if name == "ok" { appendHandshake(to: &reply) }
            let isLegacy: Bool = name == "isWritablePrimary" && request.firstKey != "hello"
            reply.append(isLegacy ? "ismaster" : name, translated(name, value))
        }
        return reply
    }

    private func translated(_ name: String, _ value: BSONValue) -> BSONValue {
        if ServedNode.volatileFields.contains(name), let newer = fresh?[name] { return newer }
        switch (name, value) {
        case ("topologyVersion", _): return .document(node.topologyVersion)
        case ("connectionId", _): return .integer(connection)
        case ("hosts", .array(let hosts)), ("passives", .array(let hosts)), ("arbiters", .array(let hosts)):
            return .array(hosts.map(address))
        case ("primary", _), ("me", _): return address(value)
        case ("localTime", .date(let ms)):
            return .date(ms + Int64((ContinuousClock.now - node.describedAt) / Duration.milliseconds(1)))
        case ("electionId", .objectID(let id)):
            // Drivers ignore a primary whose ID is lower than one that they have seen.
            return .objectID(ObjectID(high: id.high | UInt64(registry.rewinds), low: id.low))
        default: return value
        }
    }

    private func address(_ name: BSONValue) -> BSONValue {
        guard let served = registry.nodes.first(where: { $0.description.name == name.string }) else { return name }
        return .string(WireListener.address(host, served.port))
    }

    private func appendHandshake(to reply: inout BSONDocument) {
        if request["helloOk"]?.truthy == true { reply.append("helloOk", true) }
        let offered: [BSONValue] = request["compression"]?.array ?? []
        let agreed: [BSONValue] = Compressor.allCases.reversed().map { .string($0.name) }.filter(offered.contains)
        if !agreed.isEmpty { reply.append("compression", .array(agreed)) }
        if let user = request["saslSupportedMechs"]?.string, let mechanisms = node.description.mechanisms[user] {
            reply.append("saslSupportedMechs", .array(mechanisms.map { .string($0) }))
        }
    }
}
