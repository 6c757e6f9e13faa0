import QueryLanguage
import ShardCluster
import SimKernel

extension Load {
    /// Prices are kept until this share of the data has changed.
    private static let toleratedChange = 0.1
    /// The same for routes, in a collection with small ranges.
    private static let toleratedRouteChange: Double = 0.02

    /// Prices the queries of a new load.
    ///
    /// - Throws: The error of the first query that cannot run.
    mutating func price(in cluster: Cluster) throws(CommandError) {
        var profiler = try QueryProfiler(of: specification.namespace, in: cluster)
        for index in queries.indices {
            do throws(CommandError) {
                queries[index].profile = try profiler.profile(queries[index].template)
                try profiler.requireValues(for: queries[index].template)
            } catch {
                throw error.inside("load.start cannot run \"\(queries[index].name)\"")
            }
        }
        priced = ProfileBasis(of: specification.namespace, in: cluster)
        routed = priced
    }

    /// Prices the queries again if the collection has changed. One that can no longer run fails until the next change.
    mutating func renewPrices(in cluster: Cluster, reroutesNewest: Bool) {
        let basis = ProfileBasis(of: specification.namespace, in: cluster)
        let isStale = priced.map(basis.change) ?? 1 >= Self.toleratedChange
        let change = routed.map(basis.change) ?? 1
        let reroutes = basis.hasSmallRanges ? change >= Self.toleratedRouteChange : reroutesNewest && change != 0
        guard isStale || reroutes else { return }
        var profiler: QueryProfiler?
        for (index, query) in queries.enumerated() {
            let hasOldRoutes = query.error == nil && (basis.hasSmallRanges || query.template.newest != nil)
            guard isStale || hasOldRoutes else { continue }
            do throws(CommandError) {
                var shared =
                    if let profiler { profiler } else { try QueryProfiler(of: specification.namespace, in: cluster) }
                defer { profiler = shared }
                queries[index].profile = try shared.profile(query.template, keeping: isStale ? nil : query.profile)
                queries[index].error = nil
            } catch {
                queries[index].profile = QueryProfile()
                queries[index].error = error
            }
            if isStale { queries[index].noteLostIndex(since: query.profile, isRunning: running, in: cluster) }
        }
        routed = basis
        if isStale { priced = basis }
        // The work limit belongs to the input, so the next one tries again.
        if WorkMeter.isExhausted { priced = nil }
    }
}
