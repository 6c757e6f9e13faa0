/// A large figure of a scene: one of the step's goals, or one of the scene's own headlines.
struct HeadlineEntry {
    let figure: String
    let ink: Ink
    let label: String
    /// The limit of a goal; empty for a headline.
    var goal: String = ""
    var goalInk: Ink = .accent
    /// For the spotlight.
    var names: [String] = [Headline.linkName]

    /// The goals come first. One without a value leaves its place to the scene's own headlines.
    static func all(_ headlines: [Headline], options: RenderOptions) -> [HeadlineEntry] {
        // Goals that are weighed against each other, and all met, accept the failures that remain.
        let isSolved = options.goals.count > 1 && options.goals.allSatisfy(\.isMet)
        let goals: [SceneGoal] = options.goals.filter { $0.figure != nil }
        let failing = Set(headlines.filter(\.isFailure).compactMap(\.measure))
        let own = headlines.filter { $0.isDrawn && !goals.contains(where: $0.repeats) }.map { headline in
            HeadlineEntry(
                figure: headline.figure, ink: headline.isFailure && !isSolved ? .failure : .text, label: headline.label,
                names: headline.linkNames.filter(options.headlineNames.contains))
        }
        return (options.showsGoalFigures ? goals : []).map { goal in
            let prefix = goal.isMet && !goal.hasZeroTarget ? "" : "goal: "
            return HeadlineEntry(
                figure: goal.figure ?? "",
                ink: goal.isMet ? .good : goal.measure.map(failing.contains) == true ? .failure : .warning,
                label: goal.label, goal: (goal.isMet ? "\u{2713} " : "") + prefix + goal.limitText,
                goalInk: goal.isMet ? .good : .accent)
        } + own.filter { !$0.names.isEmpty }
    }
}

extension Headline {
    /// The measures that only grow during a run.
    package static let totals: Set<String> = ["failed", "lost"]

    /// The figure as the stage's Table lists it. One that is graded has the task's label and value.
    package func listed(with options: RenderOptions) -> Headline {
        if let goal = options.goals.first(where: repeats), let graded = goal.figure {
            return Headline(graded, goal.label, measure: measure)
        }
        let isPartial: Bool = options.isMidRun && Self.totals.contains(measure ?? "")
        return Headline(figure, isPartial ? label + " so far" : label, measure: measure)
    }

    fileprivate func repeats(_ goal: SceneGoal) -> Bool {
        measure != nil && measure == goal.measure || label.lowercased() == goal.label.lowercased()
    }
}
