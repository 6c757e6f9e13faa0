package import BSON

/// Some clients of the driver with their pools, loads and servers, at one point in time.
package struct PoolsSnapshot: Sendable, Equatable {
    package struct Request: Sendable, Hashable {
        /// The position of its load in `loads`; nil if that load is omitted.
        package let load: Int?
        package let isSlow: Bool
    }

    package enum Slot: Sendable, Hashable {
        case busy(Request)
        case idle, opening
    }

    /// A client's connections to one server, in all instances of the application together.
    package struct Pool: Sendable, Equatable {
        package let host: String
        /// The first hundred connections.
        package let slots: [Slot]
        package let inUse: Int
        package let open: Int
        package let queued: Int
        /// The first few requests in its queue.
        package let waiting: [Request]
    }

    package struct Client: Sendable, Equatable {
        package let name: String
        /// The options as given to `pools.create`.
        package let options: BSONDocument
        package let maxPoolSize: Int
        package let instances: Int
        /// Zero for no limit.
        package let waitQueueTimeoutSeconds: Double
        /// The pools that have connections or waiting requests; at least one.
        package let pools: [Pool]
        /// Requests that wait for a suitable server, and the first few of them.
        package let selecting: Int
        package let firstSelecting: [Request]

        package var capacity: Int { maxPoolSize * instances }
    }

    package struct Failures: Sendable, Equatable {
        package enum Kind: Sendable {
            case waitQueueTimeout, serverSelectionTimeout, other
        }

        package let kind: Kind
        package let count: Int
    }

    package struct Load: Sendable, Equatable {
        package let name: String
        package let clients: [String]
        /// Nil for a load with a rate.
        package let users: Int?
        package let rate: Double?
        package let isRunning: Bool
        package let answered: Int
        package let throughput: Double
        package let failures: [Failures]
        /// Whether one of its requests failed, or was a stale read, within the last second or so.
        package let isFailing: Bool
    }

    package struct Server: Sendable, Equatable {
        package enum Role: String, Sendable {
            case primary, secondary, router, starting, down
        }

        package let host: String
        package let role: Role
        package let hasSlowDisk: Bool
        /// The open connections of the snapshot's clients to this server, and the most that they may open.
        package let connections: Int
        package let capacity: Int
        /// The reads that it served for the snapshot's loads.
        package let reads: Int
        package let staleReads: Int
    }

    package let clients: [Client]
    /// The first shard, to which a new pool would connect.
    package let replicaSet: String?
    package let loads: [Load]
    package let servers: [Server]
    /// Clients, loads and servers beyond the limits of a snapshot, and the failed requests of those loads.
    package let omitted: Int
    package let omittedFailures: Int
}
