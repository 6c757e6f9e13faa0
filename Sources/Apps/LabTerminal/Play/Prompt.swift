import LabEngine
import LabViews
import SimKernel
import Wording

/// The prompt, which shows the step, the virtual time and the database.
enum Prompt {
    static func text(_ session: Session) -> String {
        let time = Figure.clock(seconds: session.state.now / Micros.seconds(Int64(1)))
        let database = TerminalText.cleanLine(session.state.database)
        guard session.hasLab else { return "\(time) \(database)> " }
        return "\(session.stepNumber)/\(session.plan.steps.count) \(time) \(database)> "
    }
}
