package import BSON
import PlatformCore
import QueryLanguage
package import ShardCluster
package import SimKernel

/// A chart's definition. Its points are recomputed each time it is drawn.
package struct Chart: Sendable, Hashable {
    package enum Source: Sendable, Hashable {
        case documents(DocumentSource)
        case metric(MetricSource)
    }

    package let title: String
    package let source: Source
    package let type: String
    /// The options `unit`, `xLabel` and `goal`, as far as they were given.
    var labels = BSONDocument()

    static let types = ["line", "bar", "area", "stacked"]

    var document: BSONDocument {
        var document: BSONDocument = ["title": .string(title)]
        switch source {
        case .documents(let source): source.append(to: &document)
        case .metric(let source): source.append(to: &document)
        }
        document.append("type", .string(type))
        for (key, value) in labels { document.append(key, value) }
        return document
    }

    func problem(_ text: String) -> CommandError { .badValue("Chart \"\(title)\": \(text)") }
}

/// A query with axes.
package struct DocumentSource: Sendable, Hashable {
    package let namespace: Namespace
    package let filter: BSONDocument
    /// Dotted paths of the arrays to unwind, outermost first. Each element becomes a row.
    package let unwind: [String]
    package let x: String
    package let y: String
    package let series: String?
    var aggregate: String?

    static let aggregates: [String] = ["mean", "sum", "min", "max"]

    func append(to document: inout BSONDocument) {
        document.append("source", .string(namespace.text))
        document.append("filter", .document(filter))
        document.append("unwind", .array(unwind.map { .string($0) }))
        document.append("x", .string(x))
        document.append("y", .string(y))
        if let series { document.append("series", .string(series)) }
        if let aggregate { document.append("aggregate", .string(aggregate)) }
    }
}

/// What a page needs to choose and colour charts. It is not part of the hash.
package struct ChartHistory: Sendable {
    /// When each chart was last created, the newest last.
    package fileprivate(set) var drawn: [(title: String, time: Micros)] = []
    /// The names of series, in the order of their first use.
    package private(set) var series: [String] = []

    mutating func add(_ title: String, points: [BSONDocument], at time: Micros) {
        drawn = drawn.filter { $0.title != title } + [(title, time)]
        let names = Set(points.compactMap { $0["series"]?.string }).subtracting(series)
        series += names.sorted().prefix(min(20, 200 - series.count))
    }
}

extension Platform {
    package var chartHistory: ChartHistory { charts.history }
}

/// The charts of a sandbox, in the order of creation.
struct ChartRegistry: Sendable {
    private(set) var charts: [Chart] = []
    var history = ChartHistory()

    static let limit = 100

    func chart(_ title: String) throws(CommandError) -> Chart {
        guard let chart = charts.first(where: { $0.title == title }) else {
            throw .badValue("There is no chart \"\(title)\". charts.list() lists the charts.")
        }
        return chart
    }

    /// A chart of the same title is replaced.
    mutating func put(_ chart: Chart) throws(CommandError) {
        if let index = charts.firstIndex(where: { $0.title == chart.title }) {
            charts[index] = chart
            return
        }
        guard charts.count < Self.limit else {
            throw .badValue("A sandbox can have at most \(Self.limit) charts. Remove one first.")
        }
        charts.append(chart)
    }

    mutating func remove(_ title: String) throws(CommandError) {
        _ = try chart(title)
        charts.removeAll { $0.title == title }
        history.drawn.removeAll { $0.title == title }
    }

    func hash(into trace: inout TraceHash) {
        for chart in charts { trace.combine(chart.document) }
    }
}
