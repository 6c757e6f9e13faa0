import LabEngine
import LabFormat
import LabViews

/// `:text 1`: a step that the learner has reached, with its filled-in blanks and its closing text.
struct ReachedStep {
    let session: Session
    let step: StepPlan
    let surface: Surface

    func lines() -> [String] {
        let isPast = step.number < session.stepNumber
        let titles =
            step.checks.map(\.title) + step.goals.map(\.title) + step.quizzes.map(\.ask) + step.fills.map(\.file)
        let page =
            isPast
            ? StepPage(
                plan: session.plan, step: step, surface: surface, entered: entered,
                held: session.hasGivenUp(step: step.number) ? [] : Set(titles),
                currentStep: session.stepNumber, writtenAnswer: session.writtenAnswer)
            : StepPage(session, surface: surface, held: CompletedParts.titles(in: session))
        guard session.hasPassed(step: step.number), let words = closingText(isPast: isPast) else { return page.lines() }
        return page.lines() + [""] + ProseView(session, surface: surface).lines(words)
    }

    /// A past step's sandbox is gone, so the values in its closing text are shown as "...".
    private func closingText(isPast: Bool) -> String? {
        guard isPast else { return session.closingText }
        return step.passed.map { text in
            TextValues.pieces(text).map { if case .text(let literal) = $0 { literal } else { "..." } }.joined()
        }
    }

    /// The last text that the learner gave each blank.
    private var entered: [Int: String] {
        session.journal.lines.reduce(into: [:]) { entered, line in
            guard line.record.step == step.number, line.record.refused != true,
                case .fill(let number, let text) = line.input
            else { return }
            entered[number] = text
        }
    }
}
