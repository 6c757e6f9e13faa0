import LabEngine
import LabViews

/// The line below a step that lists the commands to use next.
struct KeyLine {
    let session: Session
    let surface: Surface

    func lines() -> [String] {
        GoalLine.flow(words + [":help"], head: "", gap: "   ", surface).map { surface.paint($0, .dim) }
    }

    private var words: [String] {
        let step = session.step
        if session.isFinished { return [":text 1 to reread step 1", ":quit to exit"] }
        if session.hasEnded(step: step.number) { return [":next to continue"] }
        let run = step.commands.isEmpty ? [] : [":1 to run a line"]
        let cost = session.costs.hint
        let hint = step.hints.isEmpty ? [] : [cost == 0 ? ":hint" : ":hint (costs \(cost))"]
        return run + [step.isReading ? ":next to continue" : ":check"] + hint
    }
}
