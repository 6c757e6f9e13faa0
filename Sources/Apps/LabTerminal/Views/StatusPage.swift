import LabEngine
import LabFormat
import LabViews
import SimKernel
import Wording

/// The learner's progress: each step with its points, and the virtual time.
struct StatusPage {
    let session: Session
    let surface: Surface

    func lines() -> [String] {
        let time = Figure.clock(seconds: session.state.now / Micros.seconds(Int64(1)))
        let inputs = session.journal.lines.count { if case .replay = $0.input { false } else { !$0.input.isExternal } }
        return (surface.isPlain ? spoken() : table()) + [
            "\(session.points) of \(counted(session.plan.points, "point")); virtual time \(time); "
                + "\(counted(inputs, "input")) so far."
        ]
    }

    private func table() -> [String] {
        var table = TextTable([
            .init(""), .init("step"), .init("points", isNumeric: true), .init("of", isNumeric: true),
            .init("min", isNumeric: true),
        ])
        for step in session.plan.steps {
            let points = session.points(ofStep: step.number)
            let mark =
                session.hasPassed(step: step.number)
                ? "[x]" : session.hasGivenUp(step: step.number) ? "[-]" : step.number == session.stepNumber ? "->" : ""
            table.append([
                mark, "\(step.number) \(session.plan.replaced(step.title))",
                "\(points.points)", "\(points.of)", "\(step.minutes)",
            ])
        }
        return table.lines(on: surface)
    }

    private func spoken() -> [String] {
        session.plan.steps.map { step in
            let points = session.points(ofStep: step.number)
            let isCurrent = step.number == session.stepNumber
            let state =
                session.hasPassed(step: step.number)
                ? "passed"
                : session.hasGivenUp(step: step.number) ? "given up" : isCurrent ? "in progress" : "not started"
            let title = TerminalText.cleanLine(session.plan.replaced(step.title))
            return "Step \(step.number) is \(state), \(points.points) of \(counted(points.of, "point")), "
                + "about \(step.minutes) min: \(title)"
        }
    }
}
