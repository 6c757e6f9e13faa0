import CloudPlatform
package import LabSandbox
import SimKernel
import TrafficModel
import Wording

/// A few requests of one moment as a waterfall. It shows nothing unless the sandbox has traced them.
package struct RequestsScene: Scene {
    package static let kind = "requests"
    package static let title = "Requests"
    package static let keywords: [String] = []

    let sample: RequestSample
    /// Whether the requests are those of the next seconds.
    private let isForecast: Bool
    private let ownSettings: Set<TracedLimit.Setting>
    /// The time chart plots what the scene of the same traffic or pools would.
    private let services: ServicesScene?
    package let level: Level?

    /// A smaller share of failures does not make the caption red.
    private static let minFailedShare = 0.05

    package static func subjects(in sandbox: Sandbox) -> [String] { sandbox.platform.requestSources }
    /// It is a tab beside another scene, and so is not among the scenes to choose from.
    package static func isAvailable(in sandbox: Sandbox) -> Bool { false }

    package init(_ sandbox: Sandbox, focus: Focus) {
        let traces = sandbox.platform.requestTraces
        let named = Set(Self.subjects(in: sandbox)).intersection(focus.names)
        isForecast = traces.contains { $0.lastStart != nil }
        sample = RequestSample(of: traces, from: named, at: sandbox.now, isWhole: isForecast)
        ownSettings = focus.ownTimeouts
        var measured = Focus(focus.names + [MapMeasure.success.rawValue])
        measured.start = focus.start
        services = sandbox.platform.traffic.clientIndices.isEmpty ? nil : ServicesScene(sandbox, focus: measured)
        level = services == nil ? PoolsScene(sandbox, focus: .everything).level : services?.level
    }

    var rows: [RequestRow] {
        var requests = sample.requests
        // A failure that took time shows more than one that was refused at once.
        if let slow = requests.firstIndex(where: { $0.outcome != .ok && $0.latency(at: sample.now) > 0 }) {
            requests.swapAt(0, slow)
        }
        var rows: [RequestRow] = requests.map {
            RequestRow(request: $0, now: sample.now, ownSettings: ownSettings, title: title(of: $0))
        }
        if requests.first?.outcome == .ok, let incomplete = rows.firstIndex(where: { $0.failedTarget != nil }) {
            rows.swapAt(0, incomplete)
        }
        return rows
    }

    /// Names the source, the operation or both: whichever tells the rows apart.
    private func title(of request: TracedRequest) -> String {
        if request.isMessage { return "message" }
        let sources = Set(sample.requests.map(\.source))
        let stem = Self.stem(of: request.source)
        let source = sources.count { Self.stem(of: $0) == stem } == 1 ? stem : request.source
        if request.operation.isEmpty { return source }
        if sources.count == 1 || source == request.operation { return request.operation }
        let hasOneOperation = sample.requests.allSatisfy {
            $0.source != request.source || $0.operation == request.operation
        }
        return hasOneOperation ? source : "\(source) \(request.operation)"
    }

    /// "users" for "users-4" and "users-4-on-app". A load that is repeated needs a number, which means nothing here.
    private static func stem(of source: String) -> String {
        let words = source.split(separator: "-", omittingEmptySubsequences: false)
        return (words.prefix(1) + words.dropFirst().prefix { Int($0) == nil }).joined(separator: "-")
    }

    package func draw(on canvas: Canvas, target: Self?) {
        if canvas.isNarrow { canvas.ownBounds = WaterfallDrawing.narrowBounds }
        guard !sample.requests.isEmpty else { return canvas.placeholder(caption) }
        let maxLines = WaterfallDrawing.maxLines(in: canvas.layout)
        var judged: [RequestRow] = self.rows
        for index in judged.indices {
            // The latency of a pool's load is named after that load.
            let measures = TrafficSnapshot.figures + ["latency", Self.stem(of: judged[index].request.source)]
            guard let goal = measures.first(where: canvas.misses).flatMap(canvas.goal) else { continue }
            judged[index].maxSeconds = goal.unit == "s" ? goal.limit : goal.limit / 1_000
        }
        let rows = Waterfall.rows(of: judged, maxLines: maxLines)
        canvas.views(count: rows.count) { opened, ids in
            var waterfall = Waterfall(rows, opening: opened, maxLines: maxLines)
            // Opening another row zooms in on it.
            if opened == 0 {
                waterfall.extent = Micros(canvas.extent(of: .requestTime, needed: Double(waterfall.extent)))
            }
            WaterfallDrawing(waterfall, on: canvas).draw(linkingTo: ids)
        }
    }

    package var extents: [Scale: Double] {
        guard !sample.requests.isEmpty else { return [:] }
        let maxLines = WaterfallDrawing.maxLines(in: .wide)
        let shown = Waterfall.rows(of: rows, maxLines: maxLines)
        return [.requestTime: Double(Waterfall(shown, opening: 0, maxLines: maxLines).extent)]
    }

    package var caption: String {
        guard !sample.requests.isEmpty else {
            return isForecast
                ? "No request begins in the next seconds."
                : "No requests at this moment. Choose another one, or let time pass."
        }
        let parts = [(sample.failed, "fail"), (sample.unanswered, "are still waiting")].filter { $0.0 > 0 }
        let shares = parts.map { "\(TrafficWords.smallShare(Double($0.0) / Double(sample.count))) \($0.1)" }
        let result = shares.isEmpty ? "all succeed" : listed(shares)
        let subject =
            if let idle = sample.idleTime {
                "No requests for \(RequestWords.time(idle)). Of the last ones"
            } else if isForecast {
                "Of the next requests, if nothing changes"
            } else {
                "Of the requests at this moment"
            }
        return "\(subject), \(result)."
    }

    package var captionIsFailure: Bool {
        sample.failed > 0 && Double(sample.failed) >= Self.minFailedShare * Double(sample.count)
    }

    package var headlines: [Headline] { [] }
    package var extraParts: [String] { MapMeasure.allCases.map(\.rawValue) }

    package func level(of measure: String) -> Level? { services?.level(of: measure) }

    package func events(since earlier: Self) -> [SceneEvent] { [] }
}
