import PlatformCore
import ShardCluster
import SimKernel

extension QueryStation {
    func service(_ work: QueryProfile.Work) -> Double { work.seconds * slowdown }
}

extension QueryNetwork {
    /// - Parameter stations: By shard slot.
    init(_ loads: [Load], on stations: [QueryStation], step: Micros) {
        var streams: [Stream] = []
        for (load, entry) in loads.enumerated() {
            for (index, query) in entry.queries.enumerated() where query.offeredRate > 0 {
                if let error = query.error {
                    streams.append(Stream(load: load, query: index, rate: query.rate, visits: [], error: error))
                }
                for route in query.profile.routes {
                    let error = route.shards.compactMap { stations[$0.slot].error }.first
                    let visits = route.shards.map { ($0.slot, stations[$0.slot].service(query.profile.work[$0.slot])) }
                    streams.append(
                        Stream(
                            load: load, query: index, rate: query.rate * route.share,
                            visits: error == nil ? visits : [], error: error))
                }
            }
        }
        let clients = loads.map { Double($0.specification.clients) }
        self.init(streams, clients: clients, on: stations, minLatency: CommandCosts.roundTrip.inSeconds, step: step)
    }
}
