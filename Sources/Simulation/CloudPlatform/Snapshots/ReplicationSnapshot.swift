package import ShardCluster

/// A replica set or a database, with the clients that use it.
package struct ReplicationSnapshot: Sendable, Equatable {
    /// The failover settings of a PostgreSQL or Redis database.
    package struct FailoverSettings: Sendable, Equatable {
        package var isAutomatic: Bool
        package var sentinels: Int
        package var runningSentinels: Int
        /// After this many failed checks, the balancer takes a server out.
        package var maxFailedChecks: Int
        /// The replicas that a write waits for.
        package var standbys: Int
        /// The replicas without which Redis refuses writes.
        package var minimumReplicas: Int
    }

    /// The hardware that determines how fast a replica set serves a load.
    package struct Hardware: Sendable, Equatable {
        package struct Machine: Sendable, Equatable {
            package var cpus: Int
            package var cacheGB: Double
        }

        /// One for each member.
        package var machines: [Machine]
        /// The documents and index entries that random reads need.
        package var workingSetGB: Double
        /// The share of the last interval in which the primary worked for loads.
        package var busy: Double
    }

    package var group: ReplicaGroup
    /// The clients that are running or have just ended, oldest first.
    package var clients: [ReplicaClient] = []
    package var failoverSettings: FailoverSettings?
    package var hardware: Hardware?
    /// Requests of the last second.
    package var answeredPerSecond = 0.0
    /// The total of acknowledged writes that a database has lost; nil for a replica set.
    package var lostWrites: Int?
}

package struct ReplicaClient: Sendable, Equatable {
    package enum Kind: Sendable { case probe, script, load, database }

    package enum Status: Sendable {
        case served, waiting, failing, ended
        /// Its reads return outdated data.
        case stale
    }

    package var name: String
    package var kind: Kind
    /// Per second, as configured.
    package var reads = 0.0
    package var writes = 0.0
    /// What it asks for, such as "w: 1" or "nearest".
    package var setting = ""
    /// The `w` of its writes, such as "1" or "majority"; nil unless a script names it or a probe mostly writes.
    package var acknowledgement: String?
    /// Nil unless it mostly reads, and names a read concern.
    package var readConcern: String?
    /// The members that get its requests.
    package var targets: [Int] = []
    package var status = Status.served
    /// Seconds since it started.
    package var age = Double.infinity
    package var answered = 0
    package var failed = 0
    package var staleReads = 0
    /// Seconds that its last answered request took.
    package var latency: Double?
}
