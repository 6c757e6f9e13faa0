package import LabFormat
import ShellSyntax

/// A part of a step as it is played: numbered, parsed, with the learner's variables replaced.
///
/// A front end shows a step by switching over these in order; checks and solutions are computed from them too.
package indirect enum PlannedNode: Sendable {
    /// Markdown in which the front end replaces variables once it is parsed: a value such as `a_b_c` must not be read
    /// as markup.
    case prose(Prose)
    /// Code that is only shown.
    case code(CodeBlock)
    case shell(ShellPlan)
    /// Functions and data that learners can use; they are defined when the step begins. With a `summary`, front ends
    /// show that sentence and fold the source away.
    case given(String, summary: String?)
    case fill(FillPlan)
    /// Its variables are replaced when it is shown or run.
    case controls(ControlsBlock)
    case form(FormPlan)
    case exercise(ExercisePlan)
    /// A text that stays in view until the step ends.
    case pin(title: String, Prose)
    case quiz(QuizPlan)
    case written(WrittenQuestion)
    case check(CheckPlan)
    case goal(GoalPlan)
    /// A live picture of the sandbox.
    case picture(ViewBlock)
}

/// The nodes of one kind, in file order.
extension StepPlan {
    package var shells: [ShellPlan] { nodes.compactMap { if case .shell(let plan) = $0 { plan } else { nil } } }
    package var proseTexts: [Prose] { nodes.compactMap { if case .prose(let text) = $0 { text } else { nil } } }
    package var fills: [FillPlan] { nodes.compactMap { if case .fill(let plan) = $0 { plan } else { nil } } }
    package var quizzes: [QuizPlan] { nodes.compactMap { if case .quiz(let plan) = $0 { plan } else { nil } } }
    package var checks: [CheckPlan] { nodes.compactMap { if case .check(let plan) = $0 { plan } else { nil } } }
    package var goals: [GoalPlan] { nodes.compactMap { if case .goal(let plan) = $0 { plan } else { nil } } }
    package var pictures: [ViewBlock] { nodes.compactMap { if case .picture(let block) = $0 { block } else { nil } } }

    /// The pictures of the text and of the dashboard.
    package var allPictures: [ViewBlock] { pictures + (dashboard?.blocks ?? []) }

    /// The chart or table that the page shows in place of the scene.
    package var sceneReplacement: ViewBlock? { pictures.first(where: \.replacesScene) }

    /// False if a picture or a dashboard takes the scene's place for the whole step.
    package var showsScene: Bool { (sceneReplacement == nil || reveals(.scene)) && dashboard == nil }

    package var hasForm: Bool { nodes.contains { if case .form = $0 { true } else { false } } }

    package var controls: ControlsBlock? {
        for case .controls(let block) in nodes { return block }
        return nil
    }

    /// The nodes in file order, except that predictions with points come before the first commands or checks.
    package var shownNodes: [PlannedNode] {
        let first: Int? = nodes.firstIndex { node in
            switch node {
            case .shell, .controls, .form, .check, .exercise: true
            default: false
            }
        }
        guard let first else { return nodes }
        let isPrediction = { (node: PlannedNode) in if case .quiz(let quiz) = node { quiz.locksShell } else { false } }
        let rest = nodes[first...]
        return nodes[..<first] + rest.filter(isPrediction) + rest.filter { !isPrediction($0) }
    }

    /// The shown commands; command k is `commands[k - 1]`.
    package var commands: [ShownCommand] { shells.flatMap(\.commands) }

    /// The number of the shown command that a prediction names as its experiment: the first one below it.
    package func experimentLine(of quiz: QuizPlan) -> Int? {
        guard let text = quiz.experiment.after else { return nil }
        let below = shownNodes.drop { if case .quiz(let other) = $0 { other.number != quiz.number } else { true } }
        let spelling = CommandSpelling(text)
        for case .shell(let shell) in below {
            if let command = shell.commands.first(where: spelling.matches) { return command.number }
        }
        return nil
    }

    /// The open blanks; blank k is `blanks[k - 1]`.
    package var blanks: [OpenBlank] {
        nodes.flatMap { node -> [OpenBlank] in
            switch node {
            case .shell(let plan): plan.blanks
            case .fill(let plan): plan.blanks
            default: []
            }
        }
    }

    /// The names that the step's own commands declare.
    var declaredNames: Set<String> {
        shells.flatMap(\.solution).reduce(into: []) { names, command in
            if case .success(let program) = Parser.parse(command) { names.formUnion(program.declaredNames) }
        }
    }

    /// Whether there is nothing to check: the step passes by being read.
    package var isReading: Bool {
        checks.isEmpty && goals.isEmpty && quizzes.isEmpty && fills.isEmpty && exercises.isEmpty
    }
}

/// A blank that is open in the session's mode, with the number that the learner types.
package struct OpenBlank: Sendable, Hashable {
    package enum Place: Sendable, Hashable {
        case command
        /// The fill block with this index in its step.
        case fill(Int)
    }

    /// Counts from 1 across all blocks of the step, in file order.
    package let number: Int
    package let place: Place
    package let kind: Blank.Kind
    /// The answer or the expression's source, with variables replaced.
    package let answer: String
    package let hint: String
}
