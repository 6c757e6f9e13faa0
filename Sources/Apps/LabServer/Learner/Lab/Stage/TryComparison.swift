import LabEngine
import LabFormat
import LabHosting
import LabScenes
import LabViews
import Scenes
import Synchronization

/// Draws the previous try into the chart or the scene of the current one, and keeps their scales.
///
/// It remembers the charts and scenes that were drawn, so that no earlier try is simulated again.
struct TryComparison: Sendable {
    private struct Drawn {
        var number: Int
        /// Times count from the start of the run.
        var points: [ChartData.Point] = []
        var previous: [ChartData.Point] = []
        var highest: Double = 0
    }

    private struct Shown {
        var number: Int = 0
        var scene: (any Scene)?
        var previous: (any Scene)?
    }

    private struct Scaled {
        var number: Int = 0
        var extents: [Scale: Double] = [:]
    }

    private final class Charts: Sendable {
        let step: Int
        let drawn = Mutex<[String: Drawn]>([:])
        let shown = Mutex(Shown())
        let scaled = Mutex<[String: Scaled]>([:])

        init(step: Int) { self.step = step }
    }

    private let charts: Charts
    private let number: Int
    /// Only runs of the same name are compared.
    private let name: String

    init?(_ live: LiveAttempt, check: ShownRun) {
        self.init(live, name: "check \(check.check) \(check.blockNumber)")
    }

    init?(_ live: LiveAttempt, run: Playable.Run?) {
        guard let run, live.shown.playable?.isTry == true, !live.session.step.playsIncident else { return nil }
        self.init(live, name: "fork \(run.fork ?? -1)")
    }

    /// A demo's pages depend only on its inputs, so that they can be recorded in any order.
    fileprivate init?(_ live: LiveAttempt, name: String = "") {
        let step = live.session.stepNumber
        guard live.trial == nil, live.session.plan.mode != .demo, let number = live.session.state.tries.current else {
            return nil
        }
        charts = live.chartCache.value(where: { $0.step == step }, make: { Charts(step: step) })
        self.number = number
        self.name = name
    }

    func applied(to chart: TimeChart) -> TimeChart {
        guard chart.data.lines.count == 1 else { return chart }
        let start: Double = chart.axis.start
        let points = chart.data.lines[0].points.map { ChartData.Point(x: $0.x - start, y: $0.y) }
        let key = "\(name) \(chart.data.title)"
        let drawn: Drawn = charts.drawn.withLock { all in
            var drawn: Drawn = all[key] ?? Drawn(number: number)
            if drawn.number != number { drawn.previous = drawn.points }
            drawn.number = number
            drawn.points = points
            drawn.highest = points.map(\.y).reduce(drawn.highest, max)
            all[key] = drawn
            return drawn
        }
        let previous = drawn.previous.map { ChartData.Point(x: $0.x + start, y: $0.y) }
        return chart.comparing(with: previous, reach: drawn.highest)
    }

    fileprivate func previous(of scene: any Scene) -> (any Scene)? {
        charts.shown.withLock { shown in
            if shown.number != number { shown = Shown(number: number, scene: scene, previous: shown.scene) }
            return shown.previous
        }
    }

    /// The extents of this try. Its first scene decides them, together with those of the same run in earlier tries.
    fileprivate func extents(including scene: any Scene) -> [Scale: Double] {
        let key = "\(name) \(scene.kind)"
        return charts.scaled.withLock { all in
            var scaled = all[key] ?? Scaled()
            if scaled.number == number { return scaled.extents }
            scaled.number = number
            for (scale, needed) in scene.extents where scale.isKeptAcrossTries {
                scaled.extents[scale] = scale.extent(needed: needed, shared: scaled.extents[scale] ?? 0)
            }
            all[key] = scaled
            return scaled.extents
        }
    }
}

extension Stage {
    /// The stage on the scales of earlier tries, with the previous try if its scene is itself a chart over time.
    func comparingTries(of live: LiveAttempt) -> Stage {
        guard let comparison = TryComparison(live) else { return self }
        var stage = self
        stage.extents = comparison.extents(including: present.showsHistory ? present : scene)
        if present.showsHistory { stage.previous = comparison.previous(of: present) }
        return stage
    }
}

extension CheckPicture {
    /// Its stage, on the scales of earlier tries.
    func stageComparingTries(of live: LiveAttempt) -> Stage {
        var scaled = stage
        scaled.extents = TryComparison(live, check: run)?.extents(including: stage.scene) ?? [:]
        return scaled
    }
}
