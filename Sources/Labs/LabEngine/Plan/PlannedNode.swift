package import LabFormat
import ShellSyntax

/// A part of a step as it is played: numbered, parsed, with the learner's variables replaced.
///
/// A front end shows a step by switching over these in order; checks and solutions are computed from them too.
package enum PlannedNode: Sendable {
    /// Markdown in which the front end replaces variables once it is parsed: a value such as `a_b_c` is no markup.
    case prose(Prose)
    /// Code that is only shown.
    case code(CodeBlock)
    case shell(ShellPlan)
    /// Functions and data that learners can use; they are there when the step begins.
    /// With a `summary`, front ends show that sentence and fold the source away.
    case given(String, summary: String?)
    case fill(FillPlan)
    case quiz(QuizPlan)
    case check(CheckPlan)
    case goal(GoalPlan)
    /// A live picture of the sandbox.
    case picture(ViewBlock)
}

/// The nodes of one kind, in file order.
extension StepPlan {
    var shells: [ShellPlan] { nodes.compactMap { if case .shell(let plan) = $0 { plan } else { nil } } }
    package var proseTexts: [Prose] { nodes.compactMap { if case .prose(let text) = $0 { text } else { nil } } }
    package var fills: [FillPlan] { nodes.compactMap { if case .fill(let plan) = $0 { plan } else { nil } } }
    package var quizzes: [QuizPlan] { nodes.compactMap { if case .quiz(let plan) = $0 { plan } else { nil } } }
    package var checks: [CheckPlan] { nodes.compactMap { if case .check(let plan) = $0 { plan } else { nil } } }
    package var goals: [GoalPlan] { nodes.compactMap { if case .goal(let plan) = $0 { plan } else { nil } } }
    package var pictures: [ViewBlock] { nodes.compactMap { if case .picture(let block) = $0 { block } else { nil } } }

    /// In file order, except that predictions come before the first commands.
    package var shownNodes: [PlannedNode] {
        guard let first = nodes.firstIndex(where: { if case .shell = $0 { true } else { false } }) else { return nodes }
        let isPrediction = { (node: PlannedNode) in if case .quiz(let quiz) = node { quiz.predict } else { false } }
        let rest = nodes[first...]
        return nodes[..<first] + rest.filter(isPrediction) + rest.filter { !isPrediction($0) }
    }

    /// The shown commands; command k is `commands[k - 1]`.
    package var commands: [ShownCommand] { shells.flatMap(\.commands) }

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
    package var isReading: Bool { checks.isEmpty && goals.isEmpty && quizzes.isEmpty && fills.isEmpty }
}
