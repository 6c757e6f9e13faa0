import CloudPlatform
import ElasticModel
package import LabSandbox
import LabViews
import SimKernel
import Wording

/// Demand and capacity over time, and what scalers did about the gap between them.
package struct ScalersScene: Scene {
    package static let kind = "scalers"
    package static let title = "Scalers"
    package static let keywords = ["scaler.", "elastic.", "policy:", "scaler_"]

    /// The staircases, which share one pair of axes.
    let lanes: [ScalerLane]
    /// Targets in focus that are not drawn, and how many of them are failing.
    let hiddenCount: Int
    let hiddenFailing: Int
    /// Scalers that the step names and that do not exist yet.
    let planned: [String]
    let now: Double
    let stepStart: Double
    /// The times on the axis.
    let window: ClosedRange<Double>
    let alerts: [AlertPeriod]
    /// Empty unless the step asks for the names of the loads.
    let loads: [LoadStart]
    let test: StressVerdict?
    /// What the `MetricPanel` plots.
    let metric: ChartData?
    let options: ScalersOptions

    private static let maxLanes = 2
    /// Lengths of the axis in minutes. It grows in steps, so that the picture does not shift all the time.
    private static let spans: [Double] = [
        6, 12, 20, 30, 34, 40, 50, 65, 90, 125, 155, 185, 250, 370, 500, 740, 1_100, 1_460, 1_600,
    ]

    package static func subjects(in sandbox: Sandbox) -> [String] { sandbox.platform.elastic.scaledTargets.map(\.name) }

    package static func handles(in focus: Focus) -> [SceneHandle.Kind] {
        [.moment, .duration, .corner("size"), .level("size"), .level("step")]
            + (ScalersOptions(focus).panel == .cpu ? [.level("cpu")] : [])
    }

    package init(_ sandbox: Sandbox, focus: Focus) {
        let platform = sandbox.platform
        let (scaled, all) = (platform.elastic.scaledTargets, platform.scalableTargets)
        let named = Set(scaled.filter { focus.names.contains($0.name) }.map(\.target))
        var targets = all.filter { named.contains($0) || focus.names.contains($0.subject) }
        if targets.isEmpty { targets = scaled.isEmpty ? all : all.filter(Set(scaled.map(\.target)).contains) }
        let snapshots = targets.map(platform.scalingSnapshot)
        let shown = Self.selection(of: snapshots)
        let hidden = snapshots.filter { snapshot in !shown.contains { $0.target == snapshot.target } }
        let now = sandbox.now.inSeconds
        let start = shown.compactMap { $0.samples.first?.start.inSeconds }.min() ?? now
        let options = ScalersOptions(focus)
        let stepStart = max(focus.start, 0).inSeconds
        // The margin leaves room for a label, and for a try that runs a little longer.
        let reach = stepStart + 1.08 * options.reach
        let end = max(now, focus.end)
        let needed = (shown.map(\.horizon) + [end]).reduce(start, max) - start
        let usualEnd = start + 60 * (Self.spans.first { $0 * 60 >= needed } ?? needed / 60)
        let window = start...(options.reach > 0 && reach >= end ? reach : usualEnd)
        lanes = shown.enumerated().map {
            ScalerLane(
                $1, index: $0, showsUsable: options.showsUsable,
                future: now...max(now, window.upperBound), platform)
        }
        (hiddenCount, hiddenFailing) = (hidden.count, hidden.count(where: \.isFailing))
        planned = focus.missing(from: scaled.map(\.name) + all.map(\.subject) + options.parts)
        self.now = now
        self.window = window
        self.options = options
        self.stepStart = stepStart
        alerts = platform.alertPeriods(since: start)
        loads = options.namesLoads ? shown.prefix(1).flatMap { platform.loadStarts(on: $0.target, since: start) } : []
        test = platform.lastStressVerdict.flatMap { $0.end > shown.first?.since ?? now ? $0 : nil }
        let last = "\(Int(now - start) + 1)s"
        metric =
            options.latency.map { SandboxCharts(sandbox).metric("traffic_" + $0, title: $0 + " per 10 s", last: last) }
            ?? (options.showsAlertMetric ? SandboxCharts(sandbox).alertMetric(last: last) : nil)
    }

    /// A target can be drawn before it has a scaler.
    package var extraParts: [String] { lanes.map { $0.state.target.subject } + options.parts }

    /// The first targets of one kind, preferring failing ones.
    private static func selection(of snapshots: [ScalingSnapshot]) -> [ScalingSnapshot] {
        let ranked = snapshots.filter(\.isFailing) + snapshots.filter { !$0.isFailing }
        let chosen = ranked.filter { $0.noun == ranked[0].noun }.prefix(maxLanes).map(\.target)
        return snapshots.filter { chosen.contains($0.target) }
    }

    /// The highest demand or capacity in the chart.
    var highestValue: Double {
        var highest: Double = 0
        for lane in lanes {
            for sample in lane.state.samples + [lane.state.current] {
                highest = max(highest, sample.demand, sample.orderedCapacity, sample.capacity)
            }
            let scheduled = Double(lane.scheduled.max() ?? 0) * lane.unitCapacity
            highest = max(highest, lane.expectedDemand.max() ?? 0, scheduled)
        }
        return highest
    }

    /// Whether the step is about a rebalance, so that a missing scaler is not worth mentioning.
    var isAboutMoves: Bool { options.showsMoves || options.panel == .drain }

    /// Whether the row above the chart names a scaler, or says that one is missing.
    var hasHeader: Bool { !isAboutMoves || !planned.isEmpty || lanes.contains { $0.state.scaler != nil } }

    /// The second chart, if the first target has its readings.
    var panel: ScalersOptions.Panel? {
        guard let state = lanes.first?.state else { return nil }
        if case .service = state.target, options.panel == .cpu { return .cpu }
        return state.target == .nodes ? options.panel : nil
    }

    var deadline: Double? { options.deadline.map { stepStart + $0 } }

    /// The node that was still leaving at the deadline, and the bytes that had yet to move.
    var overdue: (node: String, bytes: Double)? {
        guard let deadline, let state = lanes.first?.state, now >= deadline - 10 else { return nil }
        let readings = (state.samples.first { $0.end.inSeconds >= deadline } ?? state.current).nodes
        return readings.leaving.map { ($0, readings.bytesToMove) }
    }

    /// The value at the top of the chart, if it must stay the same from try to try.
    private func fixedTop(for handles: [SceneHandle]) -> Double? {
        let lane = lanes[0]
        if let size = options.size { return size * max(lane.unitCapacity, 1) }
        guard !handles.isEmpty else { return nil }
        let demand = (lane.state.samples.map(\.demand) + lane.expectedDemand).reduce(1, max)
        let sizes = handles.filter { $0.measure == "size" }.map { ($0.slider.range.upperBound + 1) * lane.unitCapacity }
        return sizes.reduce(1.5 * demand, max)
    }

    /// No load has run, and none is expected.
    var awaitsLoad: Bool {
        lanes.allSatisfy { lane in
            lane.state.current.demand == 0 && lane.state.samples.allSatisfy { $0.demand == 0 }
                && lane.expectedDemand.allSatisfy { $0 == 0 } && lane.scheduled.isEmpty && lane.actions.isEmpty
        }
    }

    package var captionIsFailure: Bool {
        if overdue != nil { return true }
        guard options.showsUsable, let state = lanes.first?.state, let run = state.run else { return false }
        return (state.scaler?.failures ?? 0) > 0 || (run.serviceLevel ?? 1) < run.objective
    }

    package var showsHistory: Bool { true }
    package var extents: [Scale: Double] { [.demand: highestValue] }

    package func draw(on canvas: Canvas, target: ScalersScene?) {
        guard !lanes.isEmpty else { return canvas.placeholder("There are no servers or nodes to scale yet.") }
        ScalerHeader(scene: self).draw(on: canvas)
        let minTop: Double = canvas.extent(of: .demand, needed: highestValue)
        let fixedTop = fixedTop(for: canvas.options.handles)
        let chart = DemandChart(self, target: target, minTop: minTop, fixedTop: fixedTop, layout: canvas.layout)
        chart.draw(on: canvas)
        if let metric, !awaitsLoad { MetricPanel(data: metric, chart: chart).draw(on: canvas) }
    }

    package var headlines: [Headline] {
        guard let lane = lanes.first else { return [] }
        var headlines: [Headline] = []
        let failing = lanes.filter { $0.state.run == nil && $0.state.failed >= 1 }
        if let worst = failing.max(by: { $0.state.failed < $1.state.failed }) {
            let label = lanes.count == 1 ? "Failed requests" : "Failed with \(worst.name)"
            let other = failing.first { $0.index != worst.index }
            let rest = other.map { " (\($0.name): \(Figure.whole(Int($0.state.failed))))" } ?? ""
            let figure = Figure.whole(Int(worst.state.failed))
            headlines.append(Headline(figure, label + rest, isFailure: true, measure: "failed"))
        }
        if let test, !test.hasPassed { headlines.append(Headline("failed", "Stress test", isFailure: true)) }
        guard lanes.count == 1 else {
            return lanes.map { lane in
                Headline(
                    Figure.decimal(lane.instanceMinutes, places: 0),
                    "\(capitalised(lane.state.noun)) minutes for \(lane.name)")
            } + headlines
        }
        if let run = lane.state.run {
            if let level = run.serviceLevel {
                let isMissed = level < run.objective
                headlines.append(
                    Headline(Self.percent(level), "Answered in time", isFailure: isMissed, measure: "answered"))
            }
            guard lane.state.scaler != nil || !isAboutMoves else { return headlines }
            let dollars = Figure.dollars(run.cost)
            headlines.append(Headline(dollars, "Cost since \(Self.clock(lane.state.since))", measure: "cost"))
        } else if lane.state.requests > 0 {
            let share = 1 - lane.state.failed / lane.state.requests
            headlines.append(
                Headline(Self.percent(share), "Success rate", isFailure: share < 0.99, measure: "answered"))
        }
        return headlines + [Headline("\(lane.state.current.ready)", "Running \(lane.state.noun)s", measure: "size")]
    }

    package var level: Level? {
        guard let state = lanes.first?.state else { return nil }
        let ready = lanes.reduce(0) { $0 + $1.state.current.ready }
        return Level(
            capitalised(state.noun) + (lanes.count > 1 ? "s in total" : "s"), Double(ready),
            isFailing: lanes.contains(where: \.state.isFailing),
            measure: "size")
    }

    package var tables: [SceneTable] {
        let targets: [[String]] = lanes.map { lane in
            let (state, current) = (lane.state, lane.state.current)
            let figures = [current.demand, lane.capacity(of: current), state.failed].map {
                Figure.decimal($0, places: 0)
            }
            let scaler =
                state.scaler.map { "\($0.name), \(plainWords($0.policy)), \($0.minimum) to \($0.maximum)" } ?? "none"
            return [state.target.subject, scaler, "\(current.ready)", "\(current.starting)"] + figures
        }
        let actions: [[String]] = lanes.flatMap { lane in
            lane.actions.suffix(12).map {
                [Self.clock($0.time), lane.name, "\($0.from)", "\($0.to)", $0.failure ?? $0.reason]
            }
        }
        let fired = alerts.map { [$0.name, Self.clock($0.start), $0.end.map(Self.clock) ?? "still firing"] }
        let peaks: [[String]] = lanes.compactMap { lane in
            let samples = lane.state.samples.filter { $0.end.inSeconds > stepStart }
            guard let peak = samples.max(by: { $0.demand < $1.demand }), peak.demand >= 0.5 else { return nil }
            let figures = [peak.demand, lane.capacity(of: peak)].map { Figure.decimal($0, places: 0) }
            return [lane.state.target.subject, name(of: peak.start.inSeconds)] + figures
        }
        let highest: [[String]] = metric.map { [[$0.title, $0.peak.map($0.figure) ?? "-"]] } ?? []
        let columns = ["target", "scaler", "ready", "starting", "demand", "capacity", "failed or late"]
        return [
            SceneTable("Capacity", columns: columns, rows: targets),
            SceneTable("Peak demand", columns: ["target", "time", "demand", "capacity"], rows: peaks),
            SceneTable("Decisions", columns: ["time", "scaler", "from", "to", "reason"], rows: actions),
            SceneTable("Alerts", columns: ["alert", "from", "until"], rows: fired),
            SceneTable("Metric", columns: ["metric", "highest"], rows: highest),
        ]
    }

    /// A time as the axis has it: "9:05", or "minute 12".
    func name(of time: Double) -> String {
        options.countsMinutes ? "minute \(Int(max(time - stepStart, 0) / 60))" : Self.clock(time)
    }

    /// The time of day, such as "9:05".
    static func clock(_ seconds: Double) -> String { ChartAxis.timeOfDay(seconds) }

    /// Rounded down, so that 99.96 % is not shown as 100 %. It first rounds to six places, as `elastic.report()` does.
    static func percent(_ share: Double) -> String {
        let millionths = (share * 1_000_000).rounded()
        return "\(Figure.decimal(((millionths + 1) / 1_000).rounded(.down) / 10, places: 1)) %"
    }
}
