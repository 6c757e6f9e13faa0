/// A page in Prometheus's text format, version 0.0.4.
struct Exposition {
    /// Label values come from the program, never from a request, and need no escaping.
    typealias Label = (name: String, value: String)

    static let contentType = "text/plain; version=0.0.4; charset=utf-8"

    private(set) var text = ""

    /// All samples of a metric must follow its declaration directly.
    mutating func declare(_ metric: Metric) {
        text += "# HELP \(metric.name) \(metric.help)\n# TYPE \(metric.name) \(metric.type)\n"
    }

    mutating func sample(_ metric: Metric, suffix: String = "", labels: [Label] = [], _ value: Double) {
        let list: String = labels.map { "\($0.name)=\"\($0.value)\"" }.joined(separator: ",")
        let number: String = Int(exactly: value).map { String($0) } ?? String(value)
        text += "\(metric.name)\(suffix)\(list.isEmpty ? "" : "{\(list)}") \(number)\n"
    }

    mutating func add(_ metrics: MetricValues) {
        for metric in Metric.allCases {
            guard let value = metrics.values[metric] else { continue }
            declare(metric)
            sample(metric, value)
        }
    }
}
