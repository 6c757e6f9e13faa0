package import SimKernel

/// How a balancer chooses among its eligible servers.
package enum BalancingAlgorithm: String, Sendable, Hashable, CaseIterable {
    case roundRobin, weighted, random, leastConnections, twoChoices, ipHash, consistentHash
}

/// A balancer's configuration.
package struct BalancerSettings: Sendable, Hashable {
    package enum Layer: Int, Sendable {
        /// A connection sticks to its server; paths and headers are not seen.
        case transport = 4
        /// A server is chosen for each request.
        case application = 7
    }

    /// Matching requests go to these services. The first matching route wins.
    package struct Route: Sendable, Hashable {
        package var path = "/"
        /// A header that the request must carry.
        package var header: Header?
        package var services: [String]
    }

    package struct Header: Sendable, Hashable {
        package var name: String
        package var value: String
    }

    /// The settings of health checks.
    package struct Check: Sendable, Hashable {
        package var interval: Micros = .seconds(2 as Int64)
        package var timeout: Micros = .seconds(1 as Int64)
        /// Consecutive passed checks that mark a server up.
        package var rise = 2
        /// Consecutive failed checks that mark a server down.
        package var fall = 3
        /// Whether a check is a request that waits in the server's queue. Otherwise it only tests the connection.
        package var isRequest = true
        /// Whether the interval counts from the end of a check instead of its start.
        var isSequential = false

        package init() {}
    }

    /// When a server that fails requests is taken out of rotation.
    struct Ejection: Sendable, Hashable {
        /// Consecutive failed attempts that eject a server.
        var failures = 5
        var duration: Micros = .seconds(30 as Int64)
        /// The largest share of a route's servers that can be ejected at once.
        var maxShare = 0.5
    }

    package var name: String
    package var algorithm = BalancingAlgorithm.roundRobin
    package var layer = Layer.application
    package var routes: [Route]
    /// Weights by server or service name. The default is 1.
    package var weights: [Weight] = []
    /// Services whose servers are used only while all others are down.
    package var backup: [String] = []
    /// Whether the backups share the requests (HAProxy's `option allbackups`). Otherwise the first one up gets all.
    package var allBackups = false
    package var check: Check?
    var ejection: Ejection?
    /// Whether a cookie keeps each user on the same server for as long as that server is available.
    package var hasAffinity = false
    /// For consistent hashing: how far above the mean load a server may be; nil for no bound.
    package var slack: Double?
    package var virtualNodes = 100
    package var region: String?

    package struct Weight: Sendable, Hashable {
        package var name: String
        package var weight: Int
    }

    package init(name: String, services: [String]) {
        self.name = name
        routes = [Route(services: services)]
    }
}
