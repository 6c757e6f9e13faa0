import LabScenes
import LabShell
import LabViews
import Scenes
import Wording

/// The time chart and all frames of a playback, for the page's script.
struct PlaybackDocument {
    let playback: Playback
    let stage: Stage
    let options: RenderOptions
    var comparison: TryComparison?

    /// Of all frames, once the page has expanded them.
    private static let maxBytes = 1_800_000

    func source() -> String {
        let frames: [Markup] = drawings().enumerated().map(markup)
        let count = Self.maxBytes / (frames.map(\.utf8.count).max() ?? 1)
        let chart = PlaybackChart(playback, stage: stage, comparison: comparison).markup(at: playback.start)
        let markup = Markup.lines([chart] + selection(of: max(count, 4)).map { frames[$0] })
        return RepeatedMarkup.shortening(markup)
    }

    /// The indices of at most `count` frames, of which up to half are events.
    private func selection(of count: Int) -> [Int] {
        let all = Array(playback.frames.indices)
        guard all.count > count else { return all }
        let events = all.filter { playback.frames[$0].event != nil }.evenSample(count / 2)
        let deciding: [Int] = playback.decidingTimes.values.compactMap { time in
            playback.frames.firstIndex { $0.time >= time }
        }
        return Set(deciding + events + all.evenSample(count - events.count)).sorted()
    }

    /// A frame in which nothing has changed reuses the previous drawing.
    private func drawings() -> [Markup] {
        var last: (frame: Playback.Frame, drawing: Markup)?
        return playback.frames.map { frame in
            if let last, last.frame.goals == frame.goals, last.frame.scene.isEqual(to: frame.scene) {
                return last.drawing
            }
            _ = StopRequest.current.poll()
            let drawing = stage.rendered(frame, options).markup
            last = (frame, drawing)
            return drawing
        }
    }

    private func markup(_ index: Int, drawing: Markup) -> Markup {
        let (frame, previous) = (playback.frames[index], playback.frames[max(index - 1, 0)])
        let isSteady: Bool =
            frame.goals == previous.goals && frame.scene.level == previous.scene.level
            && frame.scene.headlines == previous.scene.headlines
        let event = frame.event.map { #" data-event="\#($0.isFailure ? "failure" : "normal")""# as Markup }
        let decided: [String] = playback.decidingTimes.filter { $0.value <= frame.time }.keys.sorted().map { "\($0)" }
        let caption = stage.hidesCaption ? "" : frame.event?.sentence ?? frame.scene.caption
        let isFailing = !stage.hidesCaption && frame.event == nil && frame.scene.captionIsFailure
        let quantities = frame.goals.map { goal -> Markup in
            let isMeasured: Bool = goal.figure != nil
            return """
                <data data-label="\(goal.label)" value="\(isMeasured ? Int((goal.progress ?? 0) * 100) : 0)"\(if: goal.isMet, " data-met")>\(isMeasured ? goal.taskText : "Measuring\u{2026}")</data>
                """
        }
        return """
            <div class="frame" data-time="\(Figure.decimal(frame.time))"
              data-clock="\(Figure.timeOfDay(seconds: Int64(frame.time)))"
              data-caption="\(caption)" data-decided="\(decided.joined(separator: " "))"\(event)\(if: isFailing, " data-failing")\(if: isSteady, " data-steady")>
              \(drawing)\(quantities)
            </div>
            """
    }
}

extension RenderOptions {
    /// The commands in a copy's menus would not fit the learner's own sandbox.
    static func ofCheck(_ layout: SceneLayout) -> RenderOptions {
        var options = interactive(layout)
        options.hasMenus = false
        return options
    }

    static func interactive(_ layout: SceneLayout) -> RenderOptions {
        var options = RenderOptions(layout: layout)
        options.isInteractive = true
        options.isOnStage = true
        return options
    }
}
