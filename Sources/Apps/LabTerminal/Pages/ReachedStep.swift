import LabEngine
import LabViews

/// `:text 1`: a step that the learner has reached, with its filled-in blanks and its closing text.
struct ReachedStep {
    let session: Session
    let step: StepPlan
    let surface: Surface
    let allowsSolutions: Bool

    func lines() -> [String] {
        let isPast = step.number < session.stepNumber
        let titles =
            step.checks.map(\.title) + step.goals.map(\.title) + step.quizzes.map(\.ask) + step.fills.map(\.file)
            + step.queryExercises.map(\.title)
        let page =
            isPast
            ? StepPage(
                plan: session.plan, step: step, surface: surface, entered: entered,
                held: session.hasGivenUp(step: step.number) ? [] : Set(titles),
                currentStep: session.stepNumber, writtenAnswer: session.writtenAnswer,
                waitingQuizzes: session.waitingQuizzes(inStep: step.number))
            : StepPage(session, surface: surface, held: CompletedParts.titles(in: session))
        let debrief: Debrief? = session.debrief(ofStep: step.number, allowsSolutions: allowsSolutions)
        return page.lines() + (debrief.map(DebriefText(prose: ProseView(session, surface: surface)).lines) ?? [])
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
