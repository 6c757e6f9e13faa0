import ShardCluster
import SimKernel

extension Platform {
    /// Samples every metric and schedules the next round.
    mutating func sample(_ cluster: Cluster) {
        queue.schedule(.sample, at: now + MetricStore.interval)
        if hasCluster { sampleShards(cluster) }
        samplePools()
        sampleNodes()
        sampleDatabases()
        sampleElastic()
        sampleTraffic()
        sampleScalers()
        sampleCapacity()
        sampleProbes()
        sampleRebalancer()
        sampleCost()
        metrics.markUnsampledStale(.sample, at: now)
        evaluateAlerts()
        metrics.markUnsampledStale(.evaluation, at: now)
    }

    /// A metric's series for charts and views: one without a label, or one for each of the label's values.
    package func series(named name: String) -> [LabelledSeries] {
        name == Metric.batchExecutionTimes.name
            ? [LabelledSeries(metric: name, label: nil, series: loads.durations, cadence: .own)]
            : metrics.series(named: name)
    }
}
