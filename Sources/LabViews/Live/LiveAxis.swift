/// Moves, faults, elections and latency on one time axis, so that a latency spike can be matched with its cause.
///
/// The lanes stretch with the page; all text is HTML above them.
package struct LiveAxis {
    private let timeline: TimelinePicture
    /// Latency over time, in seconds or milliseconds as its title says; nil if nothing was measured.
    private let latency: ChartData?

    private static let maxEvents = 30

    package init(_ timeline: TimelinePicture, latency: ChartData?) {
        self.timeline = timeline
        self.latency = latency.flatMap { $0.isEmpty ? nil : $0 }
    }

    package var isEmpty: Bool { timeline.isEmpty && latency == nil }

    package func markup() -> Markup {
        let (start, span, summary) = (timeline.start, timeline.span, timeline.summary)
        let times: [Markup] = [start, start + span / 2, start + span].map { "<span>\(Self.clock($0))</span>" }
        return """
            <figure class="axis" id="axis">
              <figcaption>Over time\(if: !summary.isEmpty, ": \(summary)")</figcaption>
              <div class="lanes" id="lanes" data-start="\(Figure.decimal(start))" data-span="\(Figure.decimal(span))">
                \(timeline.lanes.map(lane))
                \(latency.map(curve))
              </div>
              <p class="times" aria-hidden="true">\(times)</p>
              \(legend)
            </figure>
            """
    }

    /// The latest events as a list; nil if there are none.
    package var events: Markup? {
        let events: [Markup] = timeline.facts.suffix(Self.maxEvents).reversed().map {
            "<li>\(Self.clock($0.time)) \($0.text)</li>"
        }
        return events.isEmpty ? nil : "<ol role=\"list\">\(events)</ol>"
    }

    private var legend: Markup? {
        let blocksWrites = timeline.lanes.contains { $0.bars.contains { $0.phases.contains(where: \.isCritical) } }
        guard blocksWrites else { return nil }
        return Legend.markup([("move", "a range is being copied"), ("critical", "writes to it are blocked")])
    }

    private func lane(_ lane: TimelinePicture.Lane) -> Markup {
        var shapes: Markup = ""
        for bar in lane.bars {
            let style = Self.style(of: lane.group, hasFailed: bar.hasFailed)
            let title = TimelinePicture.words(of: bar, in: lane)
            shapes += block(bar.start, bar.end ?? timeline.now, style: style, title: title)
            var start = bar.start
            for phase in bar.phases {
                if phase.isCritical, phase.end > start {
                    shapes += block(start, phase.end, style: "critical", title: phase.name)
                }
                start = phase.end
            }
        }
        for mark in lane.marks {
            shapes += block(mark.time, mark.time, style: "mark", title: "\(Self.clock(mark.time)) \(mark.text)")
        }
        return row("\(lane.group.title): \(lane.name)", height: 12, shapes)
    }

    private static func style(of group: TimelinePicture.Group, hasFailed: Bool) -> String {
        switch group {
        case .elections, .members, .faults: "fault"
        case .migrations, .events: hasFailed ? "fault" : "move"
        }
    }

    private func curve(_ data: ChartData) -> Markup {
        let points = data.lines.first?.thinned(to: 300).points.filter { $0.x >= timeline.start } ?? []
        let peak = max(points.map(\.y).max() ?? 0, .leastNormalMagnitude)
        let coordinates: [Markup] = points.map { "\(px: timeline.share($0.x) * 1_000),\(px: 38 - $0.y / peak * 36) " }
        return row(
            "\(data.title), peak \(Figure.decimal(peak)) \(data.yTitle)", height: 40, style: "curve",
            "<polyline points=\"\(coordinates)\"></polyline>")
    }

    private func row(_ title: String, height: Int, style: String = "", _ shapes: Markup) -> Markup {
        """
        <div class="lane">
          <span>\(title)</span>
          <svg viewBox="0 0 1000 \(height)" preserveAspectRatio="none" aria-hidden="true"\(class: style)>\(shapes)</svg>
        </div>
        """
    }

    private func block(_ start: Double, _ end: Double, style: String, title: String) -> Markup {
        let x = timeline.share(start) * 1_000
        let width = max(timeline.share(end) * 1_000 - x, 3)
        return """
            <rect x="\(px: min(x, 997))" y="1" width="\(px: width)" height="10" class="\(style)">
              <title>\(title)</title>
            </rect>
            """
    }

    private static func clock(_ time: Double) -> String { Figure.clock(seconds: Int64(time)) }
}
