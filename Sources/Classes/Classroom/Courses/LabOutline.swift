import LabEngine
package import LabFormat
package import Storage

/// The steps and tasks of a lab in one mode, for reports that do not replay an attempt.
///
/// Values that differ between learners appear as "…".
package struct LabOutline: Sendable {
    package struct Step: Sendable {
        package let id: String
        package let title: String
        package let points: Int
        /// Titles by the ids of their verdicts.
        fileprivate var tasks: [String: String] = [:]
        /// The ids of those that are constraints.
        package fileprivate(set) var constraints: Set<String> = []

        /// The id itself if the attempt uses an edition with other tasks.
        package func title(ofTask id: String) -> String { tasks[id] ?? id }
    }

    package let steps: [Step]

    /// Without a mode, the steps of all modes.
    package init(_ lab: Lab, mode: String? = nil) {
        steps = (mode.map(lab.steps(playedIn:)) ?? lab.steps).map { step in
            var outline = Step(id: step.id, title: lab.withoutValues(step.title), points: step.points)
            let questions = zip(1..., step.questions).map { number, versions in
                versions[0].waits ? "Question \(number)" : QuestionText(versions[0].ask).title
            }
            let titles: [String: [String]] = [
                "check": step.checks.map(\.title), "quiz": questions,
                "fill": step.fills.map(\.file), "exercise": step.exercises.map(\.title),
            ]
            for (kind, titles) in titles {
                for (number, title) in zip(1..., titles) {
                    outline.tasks["\(kind)-\(number)"] = lab.withoutValues(title)
                }
            }
            for constraint in lab.builtInConstraints(of: step) { outline.tasks[constraint.id] = constraint.title }
            let own = zip(1..., step.checks).filter { $1.isConstraint }.map { "check-\($0.0)" }
            outline.constraints = Set(own + lab.builtInConstraints(of: step).map(\.id))
            return outline
        }
    }

    /// The attempt's current step; nil if it uses an edition with more steps.
    package func currentStep(of status: AttemptStatus) -> Step? {
        status.step <= steps.count ? steps[status.step - 1] : nil
    }

    /// The titles of the open tasks; nil if they are not known.
    package func openTasks(of status: AttemptStatus) -> [String]? {
        status.openTasks?.map { currentStep(of: status)?.title(ofTask: $0) ?? $0 }
    }
}
