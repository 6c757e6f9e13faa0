import PlatformCore
import ShardCluster
import SimKernel

/// A query's totals since the last sample.
struct QueryInterval: Sendable {
    fileprivate var offered = 0.0
    fileprivate var answered = 0.0
    fileprivate var failed = 0.0
    fileprivate var processorSeconds = 0.0
    fileprivate var worstP95 = 0.0

    mutating func add(_ query: LoadQuery, seconds: Double) {
        offered += query.flow.offered * seconds
        answered += query.flow.answered * seconds
        failed += query.flow.failed * seconds
        processorSeconds += query.cores * seconds
        worstP95 = max(worstP95, query.flow.p95)
    }
}

extension LoadQuery {
    static let meter = Meter<LoadQuery>(
        by: "query",
        [
            .gauge("query_rate", .of("queries/s"), "Executions that were answered in the last interval.") {
                $0.interval.answered / MetricStore.interval.inSeconds
            },
            .gauge("query_errors", .of("queries/s"), "Executions that failed in the last interval.") {
                $0.interval.failed / MetricStore.interval.inSeconds
            },
            .gauge("query_served", .ratio, "The share of a query's rate that was answered in the last interval.") {
                $0.interval.offered > 0 ? ($0.interval.answered / $0.interval.offered * 1e6).rounded() / 1e6 : nil
            },
            .gauge("query_p95", .milliseconds, "95th percentile of the latency in the last interval's slowest second.")
            {
                $0.ifAnswered($0.interval.worstP95 * 1_000)
            },
            .gauge("query_cpu", .of("vCPUs"), "Processors that a query kept busy in the last interval.") {
                $0.interval.processorSeconds / MetricStore.interval.inSeconds
            },
            .gauge("query_shards", .of("shards"), "Shards that one execution asks.") {
                $0.ifAnswered($0.profile.total { _ in 1 })
            },
            .gauge("query_keys", .of("keys"), "Index keys that one execution examines.") {
                $0.ifAnswered($0.profile.total(\.keys))
            },
            .gauge("query_documents", .of("documents"), "Documents that one execution examines.") {
                $0.ifAnswered($0.profile.total(\.documents))
            },
            .gauge("query_targeting", .of("documents"), "Documents examined for each one returned.") {
                $0.ifAnswered($0.profile.total(\.documents) / max(1, $0.profile.returned))
            },
        ])

    private func ifAnswered(_ value: Double) -> Double? { interval.answered > 0 && error == nil ? value : nil }
}

extension Platform {
    mutating func sampleQueries() {
        for index in loads.loads.indices where loads.loads[index].isLive {
            for (place, query) in loads.loads[index].queries.enumerated() {
                LoadQuery.meter.sample(query, query.name, at: now, into: &metrics)
                loads.loads[index].queries[place].interval = QueryInterval()
            }
        }
    }
}
