import LabEngine
import LabViews
import SimKernel
import Wording

/// The prompt, which shows the step, the virtual time and the database or host.
enum Prompt {
    static func text(_ session: Session, for input: String? = nil) -> String {
        let time = Figure.clock(seconds: session.state.now / Micros.seconds(Int64(1)))
        let prompt = TerminalText.cleanLine(session.state.prompt(for: input))
        guard session.hasLab else { return "\(time) \(prompt) " }
        return "\(session.stepNumber)/\(session.plan.steps.count) \(time) \(prompt) "
    }
}
