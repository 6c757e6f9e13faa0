import BSON
import PlatformCore
import QueryLanguage
import ShardCluster
import Signatures
import SimKernel

private let title = Parameter.string("title")

extension Platform {
    package static let chartsNamespace = PlatformNamespace(
        "charts", "Charts over a collection, as in Atlas Charts, or of a metric",
        [
            .writes(
                "create", .system, [.options(Chart.options)], "Draws a chart of documents or of a metric.",
                #"{ title: "Disk", metric: "disk_used", last: "10m", type: "line" }"#
            ) { platform, call, cluster in
                let chart = try Chart(try call.options(0, refusesUnknown: false))
                let points = try platform.points(of: chart, cluster: &cluster)
                try platform.charts.put(chart)
                platform.charts.history.add(chart.title, points: points, at: platform.now)
                return ["title": .string(chart.title), "points": .number(Int64(points.count))]
            },
            .reads("list", [], "Lists the charts.") { platform, _, _ in
                .array(platform.charts.charts.map { .document($0.document) })
            },
            .reads("get", [title], "Returns a chart with its points.", #""Disk""#) { platform, call, cluster in
                let chart = try platform.charts.chart(try call.named(0, "title"))
                var document = chart.document
                let points = try platform.points(of: chart, cluster: &cluster)
                document.append("points", .array(points.map { .document($0) }))
                return .document(document)
            },
            .writes("remove", .system, [title], "Removes a chart.", #""Disk""#) { platform, call, _ in
                try platform.charts.remove(try call.named(0, "title"))
                return ["ok": 1]
            },
        ])
}

extension Chart {
    /// The options of both kinds of chart. A chart takes either the document options or the metric options.
    static let options = options(DocumentSource.options + MetricSource.options)

    /// The options common to all charts, plus `own`.
    static func options(_ own: [MethodOption]) -> [MethodOption] {
        [MethodOption("title", .text, "The title, which also identifies the chart.")] + own
            + [
                MethodOption("type", .choice(types), "The chart type.", default: "\"line\""),
                MethodOption("unit", .text, "The unit of the values, such as \"s\"."),
                MethodOption("xLabel", .text, "The title of the x axis."),
                MethodOption("goal", .number(-1e15...1e15), "A value that is marked with a line."),
            ]
    }
}

extension DocumentSource {
    static let options = [
        MethodOption("source", .text, "The collection whose documents are drawn, such as \"shop.sizes\"."),
        MethodOption("filter", .names("a filter as in find"), "Which documents are drawn."),
        MethodOption(
            "unwind", .other("a path or an array of at most eight"), "Arrays of which each element is a point."),
        MethodOption("x", .text, "The path of the horizontal value."),
        MethodOption("y", .text, "The path of the vertical value."),
        MethodOption("series", .text, "The path that groups points into lines."),
        MethodOption("aggregate", .choice(aggregates), "Combines the points of a series that share an x."),
    ]
}

extension MetricSource {
    static let options =
        [
            MethodOption("metric", .text, "The metric that is drawn."),
            MethodOption("label", .text, "The one series that is drawn; all of them by default."),
        ] + Parameter.windowOptions + [
            MethodOption("rate", .flag, "Draws how much a counter rises per second.", default: "false")
        ]
}
