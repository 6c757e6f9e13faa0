import LabEngine
import LabViews
package import Scenes
import SimKernel

extension Stage {
    /// The chart below the scene. For a check's run, it plots what the task's quantity marks, if the scene measures that.
    package func chart(of playback: Playback) -> TimeChart {
        var data = playback.symptom ?? levels(of: playback)
        data.marks += playback.frames.compactMap { frame in
            frame.event.map { ChartData.Mark(time: frame.time, text: $0.name, detail: $0.sentence) }
        }
        if !isCheck { data.marks += actions.flatMap(\.marks).filter { $0.time >= playback.start - 1 } }
        let end = playback.start + max((playback.end - playback.start).rounded(.up), 1)
        return TimeChart(data, size: .strip, axis: ChartAxis(playback.start...end))
    }

    private func levels(of playback: Playback) -> ChartData {
        let main = playback.mainLevel
        var samples = playback.samples.filter { $0.level.title == main?.title }
        if isCheck, let measure = goals.first?.measure, measure != main?.measure {
            let own = playback.frames.compactMap { frame in
                frame.scene.level(of: measure).map { Playback.Sample(time: frame.time, level: $0) }
            }
            if !own.isEmpty { samples = own }
        }
        guard let level = samples.last?.level else { return ChartData(title: "Events", axis: .time, lines: []) }
        let points = samples.map { ChartData.Point(x: $0.time, y: $0.level.value) }
        var data = ChartData(title: level.title, axis: .time, lines: [ChartData.Line(name: "", points: points)])
        data.unit = level.unit
        let goal = goals.first { $0.measure != nil && $0.measure == level.measure }
        data.goal =
            goal.map { Self.line(of: $0, last: level.value) }
            ?? level.alertBound.map { ChartData.Goal($0, side: nil, name: level.alertName) }
        // Without a goal, nothing else would show when the scene was red.
        if goal == nil {
            let failures = samples.map(\.level.bandName)
            var named: Set<String> = []
            data.marks = samples.indices.compactMap { index in
                guard let failure = failures[index], index == 0 || failures[index - 1] != failure else { return nil }
                let end = failures[index...].firstIndex { $0 != failure } ?? samples.count - 1
                // The first sample is the state that the previous input has left.
                guard index > 0 || end > 1 else { return nil }
                let name = named.insert(failure).inserted ? failure : ""
                return ChartData.Mark(
                    time: samples[index].time, text: name, kind: .alert, end: samples[end].time, detail: failure)
            }
        }
        return data
    }

    /// A goal that is met although the last value misses it is about something else, such as a peak. Nothing is red then.
    private static func line(of goal: SceneGoal, last: Double) -> ChartData.Goal {
        let line = ChartData.Goal(goal.limit, side: goal.isMinimum ? .atLeast : .atMost)
        return goal.isMet && line.isMissed(by: last) ? ChartData.Goal(goal.limit, side: nil) : line
    }
}
