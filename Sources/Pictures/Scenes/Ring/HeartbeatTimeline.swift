import BSON
import CloudPlatform
import ElasticModel
import LabViews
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
        /// Whether the step looks for pauses during which no other node was silent, and this is one.
        var isAlone = false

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
            if isAlone { return ["froze alone for \(time)", "alone"] }
            if outage.beganAsPause { return ["paused, silent for \(time)", time] }
            return end == nil
                ? ["crashed, still down after \(time)", "still down"] : ["crashed, down for \(time)", "down \(time)"]
        }
    }

    /// Parts such as `n1+n2`, each of which names the nodes of one machine.
    private let machineParts: [String]
    /// The nodes of a part such as `storage:n5+n6`.
    private let storageNodes: [Substring]
    private let marksLonePauses: Bool
    private let showsPast: Bool
    private let store: StoreSnapshot
    private let start: Double
    private let now: Double
    private let stepStart: Double
    /// The least number of seconds on the axis.
    private let minSpan: Double
    /// The time at which each node joined, if that is within the timeline.
    private let joinTimes: [String: Double]

    private static let storagePrefix = "storage:"
    private static let spans = 60.0...300.0
    private static let maxRows = 9

    init(_ store: StoreSnapshot, of platform: Platform, focus: Focus) {
        let now = platform.now.inSeconds
        self.store = store
        self.now = now
        machineParts = focus.names.filter { $0.contains("+") && !$0.hasPrefix(Self.storagePrefix) }
        storageNodes = focus.names.filter { $0.hasPrefix(Self.storagePrefix) }.flatMap {
            $0.dropFirst(Self.storagePrefix.count).split(separator: "+")
        }
        marksLonePauses = focus.names.contains("alone")
        showsPast = focus.option("past") != nil
        stepStart = max(focus.start, 0).inSeconds
        minSpan = max(focus.option("span")?.value ?? Self.spans.lowerBound, focus.reach)
        let elapsed = now - stepStart
        let recent = elapsed < 1 ? minSpan : min(elapsed, max(Self.spans.upperBound, minSpan))
        start = max(0, now - (focus.option("past").map { $0.value + elapsed } ?? recent))
        joinTimes = Self.joinTimes(in: platform, since: start)
    }

    private static func joinTimes(in platform: Platform, since start: Double) -> [String: Double] {
        var times: [String: Double] = [:]
        for number in (0..<platform.eventCount).reversed() {
            guard let event = platform.event(number), case .date(let ms)? = event.document["ts"] else { break }
            let time = VirtualDate.time(ms: ms).inSeconds
            if time < start { break }
            guard event.name == "NODE_ADDED", let node = event.document["node"]?.string else { continue }
            times[node] = times[node] ?? time
        }
        return times
    }

    /// The names in focus that are options of this view.
    static func parts(in focus: Focus) -> [String] {
        focus.names.filter { $0.contains("+") || $0 == "alone" }
            + ["span", "past"].compactMap { focus.option($0)?.part }
    }

    private func silences(of member: StoreSnapshot.Member) -> [Silence] {
        member.outages.map { outage in
            let isOpen = outage == member.outages.last && member.process != .running
            return Silence(
                node: member.name, outage: outage, end: isOpen ? nil : outage.start.inSeconds + outage.seconds,
                now: now,
                isAlone: marksLonePauses && outage.beganAsPause && !isShared(outage, of: member))
        }.filter { $0.end ?? now > start }
    }

    /// Whether another node fell silent within a heartbeat of it.
    private func isShared(_ outage: Node.Outage, of member: StoreSnapshot.Member) -> Bool {
        store.members.filter { $0.id != member.id }.flatMap(\.outages).contains {
            abs($0.start - outage.start).inSeconds <= StoreSnapshot.heartbeatSeconds
        }
    }

    /// Without those that began before the timeline.
    private var silences: [Silence] { store.members.flatMap(silences(of:)).filter(isCounted) }
    private func isCounted(_ silence: Silence) -> Bool { silence.outage.start.inSeconds >= start }
    private var longestCrash: Silence? { silences.filter { !$0.outage.beganAsPause }.max { $0.seconds < $1.seconds } }

    var isFailing: Bool { store.hasOnlySilentSeeds || silences.contains { $0.isFalsePositive || $0.isAlone } }
    var extents: [Scale: Double] { [.timeSpan: now - start] }

    var caption: String? {
        let restarted = Set(silences.filter(\.isFalsePositive).map(\.node)).sorted()
        if !restarted.isEmpty {
            return "\(listed(restarted)) \(restarted.count == 1 ? "was" : "were") only paused, but got restarted."
        }
        if let alone = silences.last(where: \.isAlone) { return "\(alone.node) froze, while all other nodes answered." }
        return longestCrash.map {
            "\($0.node) crashed, and \($0.end == nil ? "is still down after" : "was back after") \(Int($0.seconds)) s."
        }
    }

    var headlines: [Headline] {
        let count = silences.count(where: \.isFalsePositive)
        let downtime = longestCrash.map { Headline("\(Int($0.seconds)) s", "Longest downtime", measure: "downtime") }
        let restarts = Headline("\(count)", "Needless restarts", isFailure: count > 0, measure: "restarts")
        // A history of pauses is not about a watchdog.
        let isRelevant = count > 0 || !marksLonePauses && !showsPast
        return [isRelevant ? restarts : nil, downtime, Headline("\(Int(store.timeoutSeconds)) s", "Timeout")]
            .compactMap(\.self)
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
        let margin = storageNodes.isEmpty ? 4.0 : canvas.pick(66, narrow: 12)
        let top = canvas.options.handles.isEmpty ? 18.0 : 22
        let plot = Rect(left, top, canvas.bounds.width - left - margin, canvas.bounds.height - top - 16)
        let span = max(minSpan, canvas.extent(of: .timeSpan, needed: now - start))
        let axis = TimeAxis(area: plot, window: start...start + span, stepStart: max(stepStart, start))
        let x = axis.x
        let members = store.members.sorted { machine(of: $0) < machine(of: $1) }.prefix(Self.maxRows)
        let rows = Array(zip(members, plot.rows(members.count, gap: 0, maxHeight: 40)))
        for index in machineParts.indices {
            let boxes = rows.filter { machine(of: $0.0) == index }.map(\.1)
            guard let first = boxes.first, let last = boxes.last else { continue }
            let band = Rect(0, first.y + 1, plot.maxX + 4, last.maxY - first.y - 2)
            canvas.rect(band, .outline, .rule, radius: 7)
            if !canvas.isNarrow { canvas.text("machine \(index + 1)", at: band.left.moved(7, 0), .small, maxWidth: 66) }
        }
        drawLegend(hiddenCount: store.members.count - members.count, on: canvas)
        drawStorage(beside: rows.filter { storageNodes.contains($0.0.name[...]) }.map(\.1), on: canvas)
        let isLong = span > Self.spans.upperBound
        let times = ChartAxis(0...span, labels: isLong ? .minutes(since: 0) : .clock)
        ChartGrid(area: plot, axis: times, top: 1).drawTicks(on: canvas, y: plot.maxY + 8) {
            isLong ? times.label($0) : "\(Int($0)) s"
        }
        drawHandles(on: axis, rows: rows, canvas)
        for (member, row) in rows {
            canvas.part(
                "node-\(member.id)", name: member.name, label: "\(member.name), \(member.state)", ink: member.ink,
                commands: RingMenus(store).node(member)
            ) {
                draw(member, in: row, x: x, on: canvas)
            }
        }
    }

    /// The first handle is above the rows, where its label hides no silence.
    private func drawHandles(on axis: TimeAxis, rows: [(StoreSnapshot.Member, Rect)], _ canvas: Canvas) {
        // A duration starts with the first pause. A restart cuts pauses short, so the longest would vary between tries.
        let pauses = silences.filter(\.outage.beganAsPause)
        let anchor = (pauses.isEmpty ? silences : pauses).min {
            ($0.outage.start, $0.start) < ($1.outage.start, $1.start)
        }
        let handles = canvas.handles.filter { $0.measure == nil }.enumerated().map { index, handle -> PlacedHandle in
            let y = 9 + 24 * Double(index)
            guard handle.kind == .duration else { return axis.moment(handle, y: y) }
            var placed = axis.duration(handle, from: anchor?.start ?? start, y: y)
            if handle.start == nil { placed.guide = marks(after: handle.slider.seconds, on: axis, rows: rows, canvas) }
            return placed
        }
        canvas.drawHandles(handles)
    }

    /// A short line in each silence's row, that long after its last heartbeat.
    private func marks(
        after seconds: Double, on axis: TimeAxis, rows: [(StoreSnapshot.Member, Rect)], _ canvas: Canvas
    ) -> Path {
        var path = Path()
        for (member, row) in rows {
            let lane = Self.lane(in: row, on: canvas)
            for silence in silences(of: member) where isCounted(silence) {
                let x = axis.x(silence.start + seconds)
                path += .line(Point(x, lane.y - 2), Point(x, lane.maxY + 4))
            }
        }
        return path
    }

    /// The part of a row below its labels.
    private static func lane(in row: Rect, on canvas: Canvas) -> Rect {
        Rect(row.x, row.y + canvas.pick(17, narrow: 15), row.width, row.height - canvas.pick(22, narrow: 18))
    }

    private func drawStorage(beside rows: [Rect], on canvas: Canvas) {
        guard let first = rows.first, let last = rows.last else { return }
        let (top, bottom) = (Point(first.maxX + 6, first.y + 4), Point(last.maxX + 6, last.maxY - 4))
        canvas.stroke(.bracket(top, bottom, x: top.x + 5), .dim)
        guard !canvas.isNarrow else { return }
        canvas.paragraph("shared storage", at: top.toward(bottom, share: 0.5).moved(11, -8), width: 50, maxLines: 2)
    }

    private func drawLegend(hiddenCount: Int, on canvas: Canvas) {
        // A handle needs the left of this row, and on a phone most of it.
        let hasHandles = !canvas.options.handles.isEmpty
        let right = canvas.bounds.maxX - (hiddenCount > 0 ? 104 : 0)
        let left = hasHandles ? right - canvas.pick(180, narrow: 80) : 0
        canvas.part("monitor", label: "The monitor", commands: RingMenus(store).monitor) {
            canvas.stroke(.line(Point(left + 4, 2), Point(left + 4, 12)), .dim, width: 2)
            canvas.text("heartbeat", at: Point(left + 11, 7), .small, maxWidth: 70)
            if hasHandles, canvas.isNarrow { return }
            canvas.rect(Rect(left + 84, 1, 26, 12), .dashed, .accent, radius: 2)
            canvas.text(
                canvas.pick("timeout", narrow: "timeout: \(Int(store.timeoutSeconds)) s"), at: Point(left + 116, 7),
                .bold, .accent, maxWidth: 130)
        }
        guard hiddenCount > 0 else { return }
        canvas.text(
            counted(hiddenCount, "more node"), at: Point(canvas.bounds.maxX, 7), .small, anchor: .end, maxWidth: 100)
    }

    /// A node's part in a removal, or in the join of the latest node.
    private func role(of member: StoreSnapshot.Member) -> (text: String, ink: Ink)? {
        if member.isLeaving { return store.lastRun?.failure == nil ? ("draining", .dim) : ("drain failed", .failure) }
        guard let rumour = store.rumour else { return nil }
        if member.id == rumour.newcomer {
            if store.hasOnlySilentSeeds { return ("cannot join: no seed answers", .failure) }
            return member.isJoining ? ("asks its seeds", .dim) : ("has joined", .good)
        }
        guard rumour.seeds.contains(member.id) else { return nil }
        if member.process == .running { return ("seed", .accent) }
        return ("silent seed", store.hasOnlySilentSeeds ? .failure : .warning)
    }

    private func draw(_ member: StoreSnapshot.Member, in row: Rect, x: (Double) -> Double, on canvas: Canvas) {
        let lane = Self.lane(in: row, on: canvas)
        func bar(_ from: Double, _ to: Double) -> Rect { Rect(x(from), lane.y, x(to) - x(from), lane.height) }
        canvas.text(
            member.name, at: lane.left.moved(-7, -2), .bold, member.ink, anchor: .end,
            maxWidth: canvas.pick(36, narrow: 23))
        let role = role(of: member)
        if let role, !member.isLeaving { canvas.rect(row.inset(-2, 2), .wash, role.ink, radius: 5) }
        let silences = silences(of: member)
        var ticks = Path()
        let firstBeat = member.isJoining ? now + 1 : joinTimes[member.name] ?? start
        for (from, to) in zip(
            [firstBeat] + silences.compactMap(\.end), silences.map(\.start) + [now - member.silentSeconds])
        {
            for time in stride(from: to, through: from - 0.01, by: -StoreSnapshot.heartbeatSeconds) {
                ticks += .line(Point(x(time), lane.y), Point(x(time), lane.maxY))
            }
        }
        let pitch = x(start + StoreSnapshot.heartbeatSeconds) - x(start)
        canvas.stroke(ticks, member.ink, width: min(canvas.pick(2, narrow: 1.2), pitch / 4))
        if let role {
            let point = Point(lane.maxX - 2, lane.y - canvas.pick(8.5, narrow: 7))
            canvas.textIfFree(role.text, at: point, .bold, role.ink, anchor: .end)
        }
        for silence in silences.reversed() {
            let box = bar(silence.start, silence.end ?? now)
            guard isCounted(silence) else {
                canvas.rect(box, .wash, .dim, radius: 2)
                continue
            }
            let isTooLong =
                !silence.outage.beganAsPause && canvas.goal(for: "downtime").map { silence.seconds > $0.limit } == true
            let ink = silence.isFalsePositive || silence.isAlone || isTooLong ? Ink.failure : .dim
            canvas.rect(box, silence.isAlone ? .solid : .shade, silence.isAlone ? .failure : .warning, radius: 2)
            if let killed = silence.outage.killedAt {
                canvas.rect(bar(killed.inSeconds, silence.end ?? now), .solid, ink, radius: 2)
            }
            canvas.rect(
                bar(silence.start, silence.start + store.timeoutSeconds), .dashed, .accent, radius: 2)
            if !silence.outage.beganAsPause, let goal = canvas.goal(for: "downtime") {
                drawGoal(at: x(silence.outage.start.inSeconds + goal.limit), in: lane, on: canvas)
            }
            for text in silence.wordings {
                let left = min(box.x, lane.maxX - TextStyle.small.width(of: text))
                if canvas.textIfFree(text, at: Point(left, lane.y - canvas.pick(8.5, narrow: 7)), .small, ink) { break }
            }
        }
    }

    /// The time by which a crashed node should be back.
    private func drawGoal(at x: Double, in lane: Rect, on canvas: Canvas) {
        let top = Point(x, lane.y - canvas.pick(8.5, narrow: 7))
        canvas.stroke(.line(top.moved(0, -4), Point(x, lane.maxY + 2)), .text, width: 2)
        let text = "goal: back by here"
        let fits = !canvas.isNarrow && x + 5 + TextStyle.small.width(of: text) <= lane.maxX
        canvas.textIfFree(fits ? text : "goal", at: top.moved(5, 0), .small, .text)
        canvas.reserve(Rect(centre: top, 2, 8))
    }
}
