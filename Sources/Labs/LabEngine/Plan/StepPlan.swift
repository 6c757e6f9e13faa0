package import LabFormat
package import LabShell
import Signatures

/// A step as it is played: what is shown and checked, with its solutions and wrong answers.
package struct StepPlan: Sendable {
    package let id: String
    /// Variables are not replaced yet: see `LabPlan.replaced`.
    package let title: String
    /// The title as Markdown.
    package let heading: String
    /// The step's number, from 1, among the steps played in this mode.
    package let number: Int
    /// The estimated time that a learner needs.
    package let minutes: Int
    package let points: Int
    /// The id of the enhancement that the step names.
    package let enhancement: String?
    /// The heading's line in the lab.
    package let line: Int
    /// The scene that the step or its lab names.
    package let scene: String?
    /// The subjects that the scene shows; empty if the step names none.
    package let parts: [String]
    /// Whether learners can have the solution's scene outlined in their own.
    package let showsGoal: Bool
    /// Whether the step opens with the playback of the lab's setups.
    package let playsIncident: Bool
    /// How long an action in the scene takes to show, such as `10s`.
    package let wait: String?
    /// What stays hidden until it is introduced.
    package let revealed: [String]
    /// The source of the step's set-up, commands, solutions and checks, in all cases.
    package let code: String
    /// See `Session.hiddenMethods`.
    let hiddenMethods: [String]
    /// See `Step.allowed`.
    let allowed: [ScenarioEntry]
    let fixed: [ScenarioEntry]
    package let builtInConstraints: [BuiltInConstraint]
    let setup: [SetupAction]
    /// The `given` blocks, which run in the learner's shell when the step begins.
    package let given: [SetupBlock]
    /// The functions and methods that a solution uses; empty unless the step shows them in this mode.
    package let words: [MethodHelp]
    /// The step's contents, in file order.
    package let nodes: [PlannedNode]
    /// Markdown, like `passed`, in which the front end replaces variables.
    package let hints: [String]
    package let passed: String?
    package let alert: Prose?
    package let caption: LabReference?
    /// Its blocks are not among the `nodes`.
    package let dashboard: Dashboard?
    package let files: [FileBlock]
    package let solutions: [Route]
    package let wrongs: [Route]
}

/// A solution, whose commands pass a step, or a wrong answer, whose commands fail the named checks.
package struct Route: Sendable, Hashable {
    package let name: String
    /// True for the commands that the step itself shows.
    package let isOwn: Bool
    package let commands: [String]
    package let text: String
    /// Titles of the checks that must fail; empty for a solution.
    package let fails: [String]
    /// False if a wrong answer may fail anything.
    var namesFailures: Bool = true
    /// Words that the advice of those checks must contain.
    package internal(set) var says: [String] = []
    package let line: Int
    /// Whether `text` is that of the file which the step's exercise edits. There are no commands then.
    package var isFileText: Bool = false
}

extension Route {
    /// Whether a wrong answer is meant to fail these checks and constraints.
    package func expects(failing titles: [String]) -> Bool {
        namesFailures ? Set(titles) == Set(fails) : !titles.isEmpty
    }

    /// What a wrong answer should fail, for messages.
    package var expectedFailures: String { fails.isEmpty ? "a check" : Self.list(checks: fails) }

    package static func list(checks titles: [String]) -> String {
        titles.isEmpty ? "no check" : titles.map { "\"\($0)\"" }.joined(separator: ", ")
    }

    package init(commands: [String], name: String = "", line: Int) {
        self.init(name: name, isOwn: false, commands: commands, text: "", fails: [], line: line)
    }

    package init(fileText: String, values: Substitution, name: String = "", fails: [String] = [], line: Int) {
        self.init(
            name: name, isOwn: false, commands: [], text: values.file(fileText).withoutFinalLineBreak, fails: fails,
            line: line, isFileText: true)
    }
}
