import PlatformCore
import ShardCluster
import SimKernel

extension Platform {
    /// Offers the queries that have run since `start` to the slow query logs and profilers.
    func logQueries(since start: Micros, in cluster: inout Cluster) {
        guard runsQueries, cluster.mayRecord(duration: maxQueryDuration) else { return }
        let delays = zip(loads.queries.stations, loads.queries.pressures).map {
            LoadInterval.Delay(waitSeconds: $1.wait, slowdown: $0.slowdown, roundTripSeconds: $0.roundTrip)
        }
        var interval = LoadInterval(start..<now, delays: delays)
        for load in loads.loads {
            for query in load.queries where query.flow.answered > 0 {
                interval.add(
                    query.profile, application: load.name, rate: query.flow.answered, ratesBySlot: query.flow.rates)
            }
        }
        cluster.recordQueries(of: interval)
    }

    /// An upper bound, which lets a healthy cluster skip the sampling.
    private var maxQueryDuration: Micros {
        var service = 0.0
        for index in loads.loads.indices {
            service = loads.loads[index].queries.reduce(service) { max($0, $1.profile.maxSeconds) }
        }
        var longest = 0.0
        for (station, pressure) in zip(loads.queries.stations, loads.queries.pressures) {
            longest = max(longest, station.roundTrip + pressure.wait + service * station.slowdown)
        }
        return .seconds(longest)
    }
}
