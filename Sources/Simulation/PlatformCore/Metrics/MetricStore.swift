public import SimKernel

/// Samples by metric and label value.
///
/// Lookup takes constant time. At most `limit` series are kept; samples of further series are counted and dropped.
@usableFromInline
package struct MetricStore: Sendable {
    private struct Key: Sendable, Hashable {
        let name: String
        let label: String?
    }

    private var entries: [LabelledSeries] = []
    /// Both dictionaries are used only for lookups, never iterated.
    private var places: [Key: Int] = [:]
    private var indicesByName: [String: [Int]] = [:]
    /// The series that was sampled last.
    private var lastSeriesIndex = 0
    /// The number of samples dropped because of a series limit.
    package private(set) var dropped: Int64 = 0

    /// The sampling interval.
    package static let interval: Micros = .seconds(10)
    /// The maximum number of series in total, and per metric.
    package static let limit = 4_096
    package static let labelLimit = 1_024

    package init() {}

    /// A sample, or for a summary an observation; `label` is the value of the metric's label.
    @usableFromInline
    package mutating func append(_ metric: Metric, _ label: String? = nil, at time: Micros, _ value: Double) {
        guard let place = place(metric, label) else { return }
        entries[place].series.append(at: time, value)
        entries[place].markSampled(at: time)
    }

    /// Records a snapshot of a cumulative histogram.
    package mutating func append(
        _ metric: Metric, _ label: String? = nil, at time: Micros, _ histogram: LatencyHistogram
    ) {
        guard let place = place(metric, label) else { return }
        entries[place].series.append(at: time, Double(histogram.count))
        entries[place].markSampled(at: time)
        entries[place].histogram = histogram
    }

    private mutating func place(_ metric: Metric, _ label: String?) -> Int? {
        if lastSeriesIndex < entries.count {
            let guess = entries[lastSeriesIndex].next
            if entries[guess].label == label, entries[guess].metric == metric.name {
                lastSeriesIndex = guess
                return guess
            }
        }
        guard let place = search(metric, label) else { return nil }
        entries[lastSeriesIndex].next = place
        lastSeriesIndex = place
        return place
    }

    private mutating func search(_ metric: Metric, _ label: String?) -> Int? {
        let key = Key(name: metric.name, label: label)
        if let place = places[key] { return place }
        guard entries.count < Self.limit, indicesByName[metric.name]?.count ?? 0 < Self.labelLimit else {
            dropped &+= 1
            return nil
        }
        entries.append(LabelledSeries(metric: metric.name, label: label, cadence: metric.cadence))
        places[key] = entries.count - 1
        indicesByName[metric.name, default: []].append(entries.count - 1)
        return entries.count - 1
    }

    package func hasSeries(_ metric: Metric, _ label: String?) -> Bool {
        places[Key(name: metric.name, label: label)] != nil
    }

    /// A metric's series, one per label value, in the order of their first samples.
    package func series(named name: String) -> [LabelledSeries] {
        (indicesByName[name] ?? []).map { entries[$0] }
    }

    /// After a sampling round, marks the series of that cadence that got no sample as stale.
    package mutating func markUnsampledStale(_ cadence: Metric.Cadence, at now: Micros) {
        for place in entries.indices where entries[place].cadence == cadence {
            entries[place].markStaleUnlessSampled(at: now)
        }
    }
}
