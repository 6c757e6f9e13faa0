package import PlatformCore
package import SimKernel

/// A service's configuration.
package struct ServiceSettings: Sendable, Hashable {
    package struct Endpoint: Sendable, Hashable {
        /// A path prefix: "/api" also matches all paths below it. The longest match wins.
        package var path: String
        package var mean: Micros
    }

    package enum Sessions: Sendable, Hashable {
        case none
        /// Each server keeps the sessions that started on it.
        case memory
        /// The service with this name stores the sessions.
        case store(String)
    }

    package var name: String
    package var servers: Int
    package var workers: Int
    package var time: ServiceTime
    /// If it is empty, every path exists and takes `time`.
    package var endpoints: [Endpoint] = []
    /// The maximum queue length of each server.
    package var queueLimit = 1_000
    /// A request that waited for longer is dropped when its turn comes.
    package var queueTimeout: Micros?
    /// How long a server takes to start.
    package var startup: Micros = .seconds(30 as Int64)
    package var sessions = Sessions.none
    /// Whether a session store keeps its data when all its servers are down.
    package var isDurable = false
    /// Each server's resource requests and limits.
    package internal(set) var resources = ContainerResources()
    /// Nil if memory is not simulated.
    package internal(set) var memory: ServiceMemory?
    /// Nil means no latency to any region.
    package var region: String?

    /// The CPU limit in millicores; 0 if it does not restrict the workers.
    var limitMillis: Int64 {
        let limit = Int64((resources.limitCores ?? 1e6) * 1_000)
        return limit < Int64(workers) * 1_000 ? limit : 0
    }

    package init(name: String, servers: Int, workers: Int = 1, time: ServiceTime) {
        self.name = name
        self.servers = servers
        self.workers = workers
        self.time = time
    }
}

/// A service: identical servers, and what each path costs.
package struct TrafficService: Sendable {
    static let limit = 32
    package static let serverLimit = 64
    package static let workerLimit = 1_000

    package internal(set) var settings: ServiceSettings
    /// Indices into `TrafficWorld.servers`, in order of joining. Removed servers are excluded.
    package internal(set) var servers: [Int32] = []
    /// The number of servers ever added, which gives each server's name its suffix.
    var joined = 0
    /// The mean service time in microseconds for each of `TrafficWorld.paths`; negative if the service lacks the path.
    package internal(set) var means: [Double] = []
    /// The index of the service that stores its sessions; -1 if there is none.
    package internal(set) var store: Int32 = -1
    /// Incremented when a session store loses all its data.
    var storeIncarnation: Int32 = 0
    /// The number of sessions that it holds as a store. Each of its servers has all of them.
    var storedSessions: Int64 = 0
    /// The request counts for each of `TrafficWorld.paths`.
    package internal(set) var tallies: [PathTally] = []
    /// Its calls, as indices into `TrafficWorld.clients`, in the order in which a worker makes them.
    package internal(set) var calls: [Int32] = []
    package internal(set) var messages = RequestQueue()
    var generator: Generator

    /// The mean service time of the longest endpoint that matches a path; -1 if none does.
    func mean(of path: String) -> Double {
        guard !settings.endpoints.isEmpty else { return Double(settings.time.mean) }
        return endpoint(of: path).map { Double($0.mean) } ?? -1
    }

    /// The longest endpoint that matches a path; nil if none does.
    func endpoint(of path: String) -> ServiceSettings.Endpoint? {
        var best: ServiceSettings.Endpoint?
        for endpoint in settings.endpoints where PathPrefix.fits(endpoint.path, path) {
            if best.map({ $0.path.utf8.count < endpoint.path.utf8.count }) ?? true { best = endpoint }
        }
        return best
    }
}

/// Paths as a router compares them.
enum PathPrefix {
    /// "/api" matches "/api" and "/api/users", but not "/apiary". "/" matches everything.
    static func fits(_ prefix: String, _ path: String) -> Bool {
        guard path.hasPrefix(prefix) else { return false }
        return prefix.hasSuffix("/") || path.utf8.count == prefix.utf8.count
            || path.utf8.dropFirst(prefix.utf8.count).first == UInt8(ascii: "/")
    }
}
