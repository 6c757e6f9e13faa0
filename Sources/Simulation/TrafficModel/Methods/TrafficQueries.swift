import BSON
import PlatformCore
import QueryLanguage
import SimKernel

extension TrafficWorld {
    func figures(_ sum: RequestStatsSum, _ place: Int, _ window: Window) -> BSONDocument {
        var document: BSONDocument = [
            "requests": .number(sum.issued), "answered": .number(sum.answered), "failed": .number(sum.failed),
            "inFlight": .number(clients[place].inFlight),
            "success": sum.success.map { .double($0) } ?? .null,
            "throughput": .double(throughput(sum, place, window)),
        ]
        for (name, value) in Self.latencies(sum.latencies) { document.append(name, value) }
        document.append("errors", .document(TrafficWorld.errors(sum)))
        document.append("retries", .number(sum.retries))
        if let breaker = clients[place].breaker { document.append("breaker", .string(breaker.state.rawValue)) }
        appendFigures(ofCall: place, sum, to: &document)
        if hasOldNames { document.append("issued", .number(sum.issued)) }
        return document
    }

    static func latencies(_ histogram: LatencyHistogram) -> [(String, BSONValue)] {
        let percentiles = [("p50Ms", 50.0), ("p90Ms", 90), ("p95Ms", 95), ("p99Ms", 99)].map { key, percent in
            (key, milliseconds(histogram.percentile(percent)))
        }
        let mean: BSONValue = histogram.mean.map { .double($0 / 1_000) } ?? .null
        return [("meanMs", mean)] + percentiles
            + [("maxMs", histogram.count == 0 ? .null : milliseconds(histogram.max))]
    }

    /// Answered requests per second, over the part of the window since the clients started.
    func throughput(_ sum: RequestStatsSum, _ place: Int, _ window: Window) -> Double {
        let seconds = window.seconds(start: clients[place].startedAt, now: now)
        return seconds > 0 ? Double(sum.answered) / seconds : 0
    }

    static func milliseconds(_ span: Micros?) -> BSONValue {
        span.map { .double(Double($0) / 1_000) } ?? .null
    }

    /// `traffic.percentile(clients, 99, window)` in milliseconds; null before an answer.
    func trafficPercentile(_ arguments: Arguments) throws(CommandError) -> BSONValue {
        let place = try place(ofClient: try arguments.string(0, "the clients' name"))
        guard let percent = arguments.value(1)?.double, percent >= 0, percent <= 100 else {
            throw .badValue("traffic.percentile needs a percentage from 0 to 100, such as 99.")
        }
        let window = try Window(arguments.value(2), now: now)
        let sum = clients[place].log.sum(from: window.from, to: window.to)
        return Self.milliseconds(sum.latencies.percentile(percent))
    }

    func utilisation(_ arguments: Arguments) throws(CommandError) -> BSONValue {
        let service = try arguments.string(0, "the service's name")
        let window = try Window(arguments.value(1), now: now)
        let parts = try utilisation(of: service, since: window.from)
        return .document(BSONDocument(parts.map { ($0.server, $0.part.map { .double($0) } ?? .null) }))
    }

    /// The value of one figure in each window of a client's log, for charts.
    func trafficSeries(_ arguments: Arguments) throws(CommandError) -> BSONValue {
        let place = try place(ofClient: try arguments.string(0, "the clients' name"))
        let name = try arguments.string(1, "a figure's name")
        let names = ["requests", "answered", "failed", "retries", "p50Ms", "p95Ms", "p99Ms"]
        guard names.contains(name) || hasOldNames && name == "issued" else {
            throw .badValue(
                "traffic.series: there is no figure \"\(name)\". Expected one of: \(names.joined(separator: ", ")).")
        }
        let window = try Window(arguments.value(2), now: now)
        let log = clients[place].log
        return .array(
            (log.windows + [log.current]).filter { $0.start >= window.from && $0.start < window.to }.map { entry in
                let sum = log.sum(from: entry.start, to: entry.start + 1)
                let value: BSONValue =
                    switch name {
                    case "requests", "issued": .number(sum.issued)
                    case "answered": .number(sum.answered)
                    case "failed": .number(sum.failed)
                    case "retries": .number(sum.retries)
                    case "p50Ms": Self.milliseconds(sum.latencies.percentile(50))
                    case "p95Ms": Self.milliseconds(sum.latencies.percentile(95))
                    default: Self.milliseconds(sum.latencies.percentile(99))
                    }
                return ["ts": .date(VirtualDate.ms(entry.start)), "value": value]
            })
    }
}
