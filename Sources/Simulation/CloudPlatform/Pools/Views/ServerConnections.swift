package import BSON

extension Platform {
    /// The default of `net.maxIncomingConnections`.
    private static let maxIncomingConnections: Int64 = 1_000_000

    /// `connections` of serverStatus: the connections of pools and loads to a host, plus the caller's own.
    package func connections(to host: String, ofLoads loads: (current: Int, active: Int) = (0, 0)) -> BSONDocument {
        var (current, created, active): (Int64, Int64, Int64) = (
            Int64(1 + loads.current), Int64(1 + loads.current), Int64(1 + loads.active)
        )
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
