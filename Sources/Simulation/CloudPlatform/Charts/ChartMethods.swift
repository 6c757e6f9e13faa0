import BSON
import PlatformCore
import QueryLanguage
import ShardCluster
import Signatures

extension Platform {
    mutating func points(of chart: Chart, cluster: inout Cluster) throws(CommandError) -> [BSONDocument] {
        switch chart.source {
        case .metric(let source): return try points(of: chart, source)
        case .documents(let source):
            guard hasCluster else { throw .noCluster }
            return try chart.points(of: try find(source.namespace, source.filter, cluster: &cluster), source)
        }
    }

    /// All documents that match, through the commands that a driver sends.
    private mutating func find(
        _ source: Namespace, _ filter: BSONDocument, cluster: inout Cluster
    ) throws(CommandError) -> [BSONDocument] {
        let command: BSONDocument = [
            "find": .string(source.collection), "filter": .document(filter), "batchSize": 1_000,
        ]
        var found: [BSONDocument] = []
        var reply = execute(command, database: source.database, cluster: &cluster)
        while true {
            guard let cursor = reply["cursor"]?.document, reply["ok"]?.double == 1 else {
                throw CommandError(reply: reply)
            }
            let batch = cursor["firstBatch"] ?? cursor["nextBatch"]
            found += batch?.array?.compactMap(\.document) ?? []
            guard let id = cursor["id"]?.int64, id != 0 else { return found }
            guard found.count <= Chart.pointLimit else {
                throw .badValue("The filter matches more than \(Chart.pointLimit) documents. Use a narrower filter.")
            }
            reply = execute(
                ["getMore": .int64(id), "collection": .string(source.collection), "batchSize": 1_000],
                database: source.database, cluster: &cluster)
        }
    }
}

extension CommandError {
    /// The error in a command's reply.
    init(reply: BSONDocument) {
        self.init(
            code: Int32(clamping: reply["code"]?.int64 ?? 8), codeName: reply["codeName"]?.string ?? "UnknownError",
            message: reply["errmsg"]?.string ?? "The command failed.")
    }
}

extension Chart {
    init(_ options: Options) throws(CommandError) {
        let isOfMetric = options.value("metric") != nil
        guard isOfMetric || options.value("source") != nil else {
            throw .badValue(
                "charts.create needs source or metric: source: \"shop.sizes\" draws documents, metric: \"disk_used\" a series."
            )
        }
        guard !isOfMetric || options.value("source") == nil else {
            throw .badValue("charts.create takes source or metric, not both.")
        }
        source =
            isOfMetric ? .metric(try MetricSource(options)) : .documents(try DocumentSource(options))
        title = try options.required("title")
        type = try options.string("type") ?? "line"
        guard Self.types.contains(type) else {
            throw .badValue("charts.create: type must be line, bar, area or stacked, not \"\(type)\".")
        }
        for key in ["unit", "xLabel"] { if let text = try options.string(key) { labels.append(key, .string(text)) } }
        if let goal = try options.number("goal") { labels.append("goal", .double(goal)) }
    }
}

extension DocumentSource {
    init(_ options: Options) throws(CommandError) {
        try options.refuseUnknown(Chart.options(Self.options).map(\.name))
        var unwind: [String] = []
        if let path = options.value("unwind")?.string {
            unwind = [path]
        } else {
            unwind = try options.strings("unwind")
        }
        guard unwind.count <= 8 else {
            throw .badValue("charts.create unwinds at most eight arrays.")
        }
        self.init(
            namespace: try Namespace(parsing: try options.required("source")),
            filter: try options.options("filter")?.document ?? BSONDocument(), unwind: unwind,
            x: try options.required("x"), y: try options.required("y"), series: try options.string("series"),
            aggregate: try options.string("aggregate"))
        if let aggregate, !Self.aggregates.contains(aggregate) {
            throw .badValue("charts.create: aggregate must be mean, sum, min or max, not \"\(aggregate)\".")
        }
    }
}
