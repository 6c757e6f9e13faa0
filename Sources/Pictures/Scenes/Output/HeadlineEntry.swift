/// A large figure of a scene: one of the step's goals, or one of the scene's own headlines.
struct HeadlineEntry {
    /// Nil for a goal that has no value yet.
    let figure: String?
    let ink: Ink
    let label: String
    /// The limit of a goal; empty for a headline.
    var goal: String = ""
    var goalInk: Ink = .accent

    static let missingFigure: String = "Not measured yet"

    /// The goals come first.
    static func all(_ headlines: [Headline], goals: [SceneGoal]) -> [HeadlineEntry] {
        // A goal without a value is replaced by the scene's own headline for the same measure.
        let goals: [SceneGoal] = goals.filter { goal in
            goal.figure != nil || goal.measure == nil || !headlines.contains { $0.measure == goal.measure }
        }
        let measures = Set(goals.compactMap(\.measure))
        let failing = Set(headlines.filter(\.isFailure).compactMap(\.measure))
        return goals.map { goal in
            HeadlineEntry(
                figure: goal.figure,
                ink: goal.isMet ? .good : goal.measure.map(failing.contains) == true ? .failure : .text,
                label: goal.label, goal: (goal.isMet ? "\u{2713} " : "goal: ") + goal.limitText,
                goalInk: goal.isMet ? .good : .accent)
        }
            + headlines.filter { $0.measure.map(measures.contains) != true }.map {
                HeadlineEntry(figure: $0.figure, ink: $0.isFailure ? .failure : .text, label: $0.label)
            }
    }
}
