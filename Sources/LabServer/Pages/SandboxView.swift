import CloudPlatform
import LabEngine
import LabFormat
import LabHosting
import LabSandbox
import LabViews
import SimKernel

/// The sandbox beside the text: its cluster, what happened on one time axis, tables and charts.
struct SandboxView {
    let page: LabPage

    private static let maxMoves = 8
    private static let maxCharts = 6

    func markup() -> Markup {
        let sandbox = (page.goal ?? page.live.shown.session.state).sandbox
        let film = page.goal == nil ? page.live.shown.film : nil
        let picture = SandboxPicture(sandbox)
        let charts = SandboxCharts(sandbox)
        let timeline = TimelinePicture(lanes: TimelinePicture(sandbox).lanes, now: sandbox.now.inSeconds, from: 0)
        let axis = LiveAxis(timeline, latency: latency(in: charts))
        // The same as in the film's frames, so that nothing jumps at its end.
        let scale = max(film?.largestShardBytes ?? 0, picture.largestShardBytes)
        return """
            <section id="sandbox" aria-labelledby="sandbox-head">
              <div class="above"><h2 id="sandbox-head">\(heading)</h2>\(choices)</div>
              \(picture.markup(scale: scale))
              \(film.map { FilmView(film: $0).markup(source: page.address.path("film")) })
              \(if: !axis.isEmpty, axis.markup())
              \(picture.cluster.flatMap { details($0, MigrationPicture.all(in: sandbox.cluster), axis) })
              \(figures(of: charts))
            </section>
            """
    }

    private var heading: String {
        if page.goal != nil { return "The sandbox after the solution" }
        return page.isOnCopy ? "A copy of your sandbox" : "Your sandbox"
    }

    /// Switches between the learner's sandbox, the goal and a copy.
    private var choices: Markup {
        if page.goal != nil {
            return "<p class=\"choices\"><a href=\"\(page.address.path())\">Back to your sandbox</a></p>"
        }
        return page.form(style: "choices", buttons)
    }

    private var buttons: Markup {
        let session = page.live.session
        if page.isOnCopy {
            return """
                Nothing you do here affects your own sandbox or your points.
                <button name="do" value="leave-copy">Back to your sandbox</button>
                """
        }
        let goal = page.address.path("", [("show", "goal")])
        return """
            \(if: session.offersSolvedState, "<a href=\"\(goal)\">See the goal</a>")
            <button name="do" value="copy">Try on a copy</button>
            """
    }

    /// What the pictures show, as text, and why ranges moved.
    private func details(_ cluster: ClusterPicture, _ migrations: [MigrationPicture], _ axis: LiveAxis) -> Markup? {
        let moves: [Markup] = migrations.suffix(Self.maxMoves).reversed().map {
            "<li>\(MigrationText.sentence($0, on: .plain))\(if: !$0.reason.isEmpty, ": ")\($0.reason).</li>"
        }
        let ranges = cluster.ranges
        var parts: Markup = ""
        func add(id: String, _ title: String, _ content: Markup) {
            parts += "<details id=\"\(id)\"><summary>\(title)</summary>\(content)</details>"
        }
        if !moves.isEmpty { add(id: "moves", "Recent migrations and their reasons", "<ol role=\"list\">\(moves)</ol>") }
        if !ranges.rows.isEmpty {
            add(id: "ranges", "Ranges as a table", ReportTables.table(ranges, caption: "Ranges"))
        }
        if let events = axis.events { add(id: "events", "Events as text", events) }
        return parts.isEmpty ? nil : "<div class=\"further\">\(parts)</div>"
    }

    /// The first latency metric that has samples: of a load, of services, of a stress test, of a pool.
    private func latency(in charts: SandboxCharts) -> ChartData? {
        let metrics = [
            ("batch_execution_times", "Batch duration"), ("traffic_p95", "Latency, 95th percentile"),
            ("stress_p95", "Latency, 95th percentile"), ("run_p90", "Latency, 90th percentile"),
        ]
        for (name, title) in metrics {
            let data = charts.metric(name, title: title)
            if !data.isEmpty { return data }
        }
        return nil
    }

    private func figures(of charts: SandboxCharts) -> [Markup] {
        charts.built.suffix(Self.maxCharts).enumerated().compactMap { index, title in
            charts.chart(title).map { ChartFigure.markup($0, id: "built-\(index)") }
        }
    }
}
