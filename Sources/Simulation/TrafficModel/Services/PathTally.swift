import SimKernel

/// Counts of the requests for one path at a service's servers. A retry counts as another arrival.
package struct PathTally: Sendable, Hashable {
    package internal(set) var arrived: Int64 = 0
    var answered: Int64 = 0
    /// Refused, dropped, lost with their server, or answered with an error.
    var failed: Int64 = 0
    /// The total time from arrival to answer, over the answered requests.
    var time: Micros = 0

    @inline(__always)
    mutating func count(_ outcome: Outcome, after span: Micros) {
        guard outcome == .ok else {
            failed &+= 1
            return
        }
        answered &+= 1
        time &+= span
    }

    static func + (left: PathTally, right: PathTally) -> PathTally {
        PathTally(
            arrived: left.arrived &+ right.arrived, answered: left.answered &+ right.answered,
            failed: left.failed &+ right.failed, time: left.time &+ right.time)
    }
}

extension TrafficService {
    /// Its endpoints with their tallies. Without endpoints, every path that has been requested.
    func endpoints(_ paths: [String]) -> [(endpoint: ServiceSettings.Endpoint, tally: PathTally)] {
        guard !settings.endpoints.isEmpty else {
            return paths.indices.filter { tallies[$0].arrived > 0 }.map { place in
                (ServiceSettings.Endpoint(path: paths[place], mean: settings.time.mean), tallies[place])
            }
        }
        return settings.endpoints.map { endpoint in
            let own = paths.indices.filter { self.endpoint(of: paths[$0]) == endpoint }
            return (endpoint, own.reduce(PathTally()) { $0 + tallies[$1] })
        }
    }
}
