package import BSON

extension Platform {
    /// The default of `net.maxIncomingConnections`.
    private static let maxIncomingConnections: Int64 = 1_000_000

    /// `connections` of serverStatus: the pools' connections to a host, plus the caller's own.
    package func connections(to host: String) -> BSONDocument {
        var (current, created, active): (Int64, Int64, Int64) = (1, 1, 1)
        for client in pools.clients {
            for pool in client.pools where client.servers[pool.server].host == host {
                created += pool.counts.created
                guard !client.isClosed else { continue }
                current += Int64(pool.connections.count)
                active += Int64(pool.inUse)
            }
        }
        return [
            "current": .integer(Int(current)), "available": .integer(Int(Self.maxIncomingConnections - current)),
            "totalCreated": .integer(Int(created)), "active": .integer(Int(active)),
        ]
    }
}
