import LabScenes
import LabViews
import Scenes
import Wording

/// A playback's chart, whose cursor is its slider. It is large, or else it is only that slider.
struct PlaybackChart {
    private let playback: Playback
    private let chart: TimeChart
    private let isLarge: Bool

    init(_ playback: Playback, stage: Stage, comparison: TryComparison? = nil) {
        let own: TimeChart = stage.chart(of: playback)
        self.playback = playback
        chart = comparison?.applied(to: own) ?? own
        isLarge = (own.hasChange || chart.hasChange) && !stage.scene.showsHistory
    }

    /// For the stage's Table. charts.js puts them there if the playback was loaded later.
    var tables: Markup {
        "<div class=\"playback-tables\">\(chart.tableMarkup)</div>"
    }

    func markup(at time: Double) -> Markup {
        let span = Figure.decimal((playback.end - playback.start).rounded(.up))
        let position = time < playback.end ? Figure.decimal(time - playback.start) : span
        let slider: Markup = """
            <input type="range" name="at" aria-label="Time" min="0" max="\(span)" step="any" value="\(position)"
              aria-valuetext="\(ChartAxis.clock(time))">
            """
        return """
            <div class="time-chart\(if: isLarge, " large")">
              \((isLarge ? chart : chart.withoutLines).markup(slider: slider, stops: playback.frames.map(\.time)))
              <template>\(tables)</template>
            </div>
            """
    }
}
