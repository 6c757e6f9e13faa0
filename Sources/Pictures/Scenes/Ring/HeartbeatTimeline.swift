import ElasticModel
import SimKernel
import Wording

/// Each node's heartbeats over time, and its silences beside the monitor's timeout. Times are virtual seconds.
struct HeartbeatTimeline: NodeRows, Sendable, Equatable {
    private struct Silence {
        let node: String
        let outage: Node.Outage
        /// Nil while it lasts.
        let end: Double?
        let now: Double

        var start: Double { outage.lastHeartbeat.inSeconds }
        var isFalsePositive: Bool { outage.beganAsPause && outage.killedAt != nil }
        /// The silence of a paused node until it resumed or was killed, or the downtime of a crashed one.
        var seconds: Double {
            (outage.beganAsPause
                ? (outage.killedAt?.inSeconds ?? end ?? now) - start : (end ?? now) - outage.start.inSeconds).rounded()
        }

        /// Longest first.
        var wordings: [String] {
            let time = "\(Int(seconds)) s"
            if isFalsePositive { return ["only paused, but restarted after \(time)", "restarted"] }
            if outage.beganAsPause { return ["paused, silent for \(time)", time] }
            return end == nil
                ? ["crashed, still down after \(time)", "still down"] : ["crashed, down for \(time)", "down \(time)"]
        }
    }

    /// Parts such as `n1+n2`, each of which names the nodes of one machine.
    let machineParts: [String]
    private let store: StoreSnapshot
    private let start: Double
    private let now: Double

    private static let spans = 60.0...300.0
    private static let maxRows = 9

    init(_ store: StoreSnapshot, now: Double, focus: Focus) {
        self.store = store
        self.now = now
        machineParts = focus.names.filter { $0.contains("+") }
        let elapsed = now - max(focus.start, 0).inSeconds
        start = max(0, now - (elapsed < 1 ? Self.spans.lowerBound : min(elapsed, Self.spans.upperBound)))
    }

    private func silences(of member: StoreSnapshot.Member) -> [Silence] {
        member.outages.map { outage in
            let isOpen = outage == member.outages.last && member.process != .running
            return Silence(
                node: member.name, outage: outage, end: isOpen ? nil : outage.start.inSeconds + outage.seconds, now: now
            )
        }.filter { $0.end ?? now > start }
    }

    /// Without those that began before the timeline.
    private var silences: [Silence] { store.members.flatMap(silences(of:)).filter(isCounted) }
    private func isCounted(_ silence: Silence) -> Bool { silence.outage.start.inSeconds >= start }
    private var longestCrash: Silence? { silences.filter { !$0.outage.beganAsPause }.max { $0.seconds < $1.seconds } }

    var isFailing: Bool { silences.contains(where: \.isFalsePositive) }
    var extents: [Scale: Double] { [.timeSpan: now - start] }

    var caption: String? {
        let restarted = Set(silences.filter(\.isFalsePositive).map(\.node)).sorted()
        if !restarted.isEmpty {
            return "\(listed(restarted)) \(restarted.count == 1 ? "was" : "were") only paused, but got restarted."
        }
        return longestCrash.map {
            "\($0.node) crashed, and \($0.end == nil ? "is still down after" : "was back after") \(Int($0.seconds)) s."
        }
    }

    var headlines: [Headline] {
        let count = silences.count(where: \.isFalsePositive)
        let downtime = longestCrash.map { Headline("\(Int($0.seconds)) s", "Longest downtime", measure: "downtime") }
        let restarts = Headline("\(count)", "Needless restarts", isFailure: count > 0, measure: "restarts")
        return [restarts, downtime, Headline("\(Int(store.timeoutSeconds)) s", "Timeout")].compactMap(\.self)
    }

    var table: SceneTable {
        let rows = silences.sorted { $0.start < $1.start }.map {
            [$0.node, Figure.clock(seconds: Int64($0.start)), $0.wordings[0]]
        }
        return SceneTable(
            "Silences (timeout: \(Int(store.timeoutSeconds)) s)", columns: ["node", "last heartbeat", "what happened"],
            rows: rows)
    }

    private func machine(of member: StoreSnapshot.Member) -> Int {
        machineParts.firstIndex { $0.split(separator: "+").contains(member.name[...]) } ?? machineParts.count
    }

    func draw(on canvas: Canvas) {
        let left = canvas.pick(machineParts.isEmpty ? 48.0 : 116, narrow: 30)
        let plot = Rect(left, 18, canvas.bounds.width - left - 4, canvas.bounds.height - 34)
        let span = max(Self.spans.lowerBound, canvas.extent(of: .timeSpan, needed: now - start))
        let x = { (time: Double) in plot.x + plot.width * min(max((time - start) / span, 0), 1) }
        let members = store.members.sorted { machine(of: $0) < machine(of: $1) }.prefix(Self.maxRows)
        let rows = Array(zip(members, plot.rows(members.count, gap: 0, maxHeight: 40)))
        for index in machineParts.indices {
            let boxes = rows.filter { machine(of: $0.0) == index }.map(\.1)
            guard let first = boxes.first, let last = boxes.last else { continue }
            let band = Rect(0, first.y + 1, canvas.bounds.width, last.maxY - first.y - 2)
            canvas.rect(band, .outline, .rule, radius: 7)
            if !canvas.isNarrow { canvas.text("machine \(index + 1)", at: band.left.moved(7, 0), .small, maxWidth: 66) }
        }
        drawLegend(hiddenCount: store.members.count - members.count, on: canvas)
        for seconds in stride(from: 0, through: span, by: span > canvas.pick(150, narrow: 100) ? 60 : 20) {
            canvas.textIfFree(
                "\(Int(seconds)) s", at: Point(x(start + seconds), plot.maxY + 8), .small, anchor: .middle)
        }
        for (member, row) in rows {
            canvas.part(
                "node-\(member.id)", name: member.name, label: "\(member.name), \(member.state)", ink: member.ink,
                commands: RingMenus(store).node(member)
            ) {
                draw(member, in: row, x: x, on: canvas)
            }
        }
    }

    private func drawLegend(hiddenCount: Int, on canvas: Canvas) {
        canvas.part("monitor", label: "The monitor", commands: RingMenus(store).monitor) {
            canvas.stroke(.line(Point(4, 2), Point(4, 12)), .dim, width: 2)
            canvas.text("heartbeat", at: Point(11, 7), .small, maxWidth: 70)
            canvas.rect(Rect(84, 1, 26, 12), .dashed, .accent, radius: 2)
            canvas.text(
                canvas.pick("timeout", narrow: "timeout: \(Int(store.timeoutSeconds)) s"), at: Point(116, 7), .bold,
                .accent, maxWidth: 130)
        }
        guard hiddenCount > 0 else { return }
        canvas.text(
            counted(hiddenCount, "more node"), at: Point(canvas.bounds.maxX, 7), .small, anchor: .end, maxWidth: 100)
    }

    private func draw(_ member: StoreSnapshot.Member, in row: Rect, x: (Double) -> Double, on canvas: Canvas) {
        let lane = Rect(row.x, row.y + canvas.pick(17, narrow: 15), row.width, row.height - canvas.pick(22, narrow: 18))
        func bar(_ from: Double, _ to: Double) -> Rect { Rect(x(from), lane.y, x(to) - x(from), lane.height) }
        canvas.text(
            member.name, at: lane.left.moved(-7, -2), .bold, member.ink, anchor: .end,
            maxWidth: canvas.pick(36, narrow: 23))
        let silences = silences(of: member)
        var ticks = Path()
        for (from, to) in zip(
            [start] + silences.compactMap(\.end), silences.map(\.start) + [now - member.silentSeconds])
        {
            for time in stride(from: to, through: from - 0.01, by: -StoreSnapshot.heartbeatSeconds) {
                ticks += .line(Point(x(time), lane.y), Point(x(time), lane.maxY))
            }
        }
        canvas.stroke(ticks, member.ink, width: canvas.pick(2, narrow: 1.2))
        for silence in silences.reversed() {
            let box = bar(silence.start, silence.end ?? now)
            guard isCounted(silence) else {
                canvas.rect(box, .wash, .dim, radius: 2)
                continue
            }
            let isTooLong =
                !silence.outage.beganAsPause && canvas.goal(for: "downtime").map { silence.seconds > $0.limit } == true
            let ink = silence.isFalsePositive || isTooLong ? Ink.failure : .dim
            canvas.rect(box, .shade, .warning, radius: 2)
            if let killed = silence.outage.killedAt {
                canvas.rect(bar(killed.inSeconds, silence.end ?? now), .solid, ink, radius: 2)
            }
            canvas.rect(
                bar(silence.start, silence.start + store.timeoutSeconds), .dashed, .accent, radius: 2)
            for text in silence.wordings {
                let left = min(box.x, lane.maxX - TextStyle.small.width(of: text))
                if canvas.textIfFree(text, at: Point(left, lane.y - canvas.pick(8.5, narrow: 7)), .small, ink) { break }
            }
        }
    }
}
