package import LabEngine
import LabFormat

/// The result of one test of a lab.
package struct ProofResult: Sendable, Hashable, Encodable {
    package enum Kind: String, Sendable, Encodable, CaseIterable {
        /// The lab's file can be read and has no errors.
        case lint
        /// The sandbox can be created and every set-up runs.
        case begins
        /// Before anything is done, every check but `keep` is false.
        case untouched
        /// A reference solution passes its step.
        case solution
        /// A wrong answer fails at exactly the checks that it names.
        case wrong
        /// The conditions of advice read fields that exist. `--advice` also lists the advice under this kind.
        case advice
        /// The fields that a check reads exist.
        case field
        /// A `keep` or a constraint is broken by some wrong answer.
        case keep
        /// With the blanks left empty the step does not pass.
        case blanks
        /// A block prints what the lab says.
        case output
        /// The same seed gives the same states twice.
        case repeats
        /// The shown commands alone, with every blank revealed, pass at most one step of a lab.
        case shownCommandsOnly = "asleep"
        /// Something fails if a command of a solution, or an assertion of a check, is removed.
        case mutant
        /// Nothing that the learner sees for free answers an open question, or reveals the case.
        case leak
        /// A step's scene, parts, goal and quantities show what they are meant to.
        case scene
        /// A picture can be drawn after the solution, and is not empty.
        case picture
        /// Each `{{= expression}}` of a `passed` block has a value, a question with a long fraction has `within`, and a
        /// computed answer depends on the seed.
        case value
        /// A try runs without an error, no end of a slider passes for free, and neither timing nor noise decides.
        case controls
        /// Making the problem easier earns no points.
        case shortcut
        /// A case's `observe` only reads, and is true in that case alone.
        case observation
        /// Waiting does not pass a step whose solutions depend on the case.
        case waiting
        /// The solution of another case does not pass.
        case otherCase
        /// A puzzle's solution for one seed rarely passes with another.
        case otherSeed
        /// The solutions of all cases together do not earn full points.
        case allRemedies
        /// The assertions of a `claim` block hold at the start of its step.
        case claim
        /// A solution has no risk that its step does not accept.
        case risk
        /// The answers of an exercise pass in any storage order, and its starter code and wrong answers fail.
        case exercise
        /// The commands that a step shows run without an unexpected error.
        case command
        /// The template of a `file` block runs without an error, and gives a file after each solution.
        case file
        /// Shown commands, the default try and waiting do not break `documents: fixed`.
        case documents
        /// A solution that does damage does not earn full points without a remark.
        case damage
        /// The solutions pass with every value of a `pick`, and at both ends of an `int`.
        case variables
        /// A comment such as `// mutant ok:` silences a finding.
        case note

        /// The name used in reports.
        package var name: String {
            switch self {
            case .lint: "lint"
            case .begins: "start"
            case .untouched: "untouched"
            case .solution: "solution"
            case .wrong: "wrong answer"
            case .advice: "advice"
            case .field: "field"
            case .keep: "keep"
            case .blanks: "empty blanks"
            case .output: "output"
            case .repeats: "repeat"
            case .shownCommandsOnly: "learner's decision"
            case .mutant: "mutant"
            case .leak: "leak"
            case .scene: "scene"
            case .picture: "picture"
            case .value: "value"
            case .controls: "controls"
            case .shortcut: "shortcut"
            case .observation: "observation"
            case .waiting: "waiting"
            case .otherCase: "other case"
            case .otherSeed: "other seed"
            case .allRemedies: "all remedies"
            case .claim: "claim"
            case .risk: "risk"
            case .command: "shown command"
            case .exercise: "exercise"
            case .file: "file"
            case .documents: "documents"
            case .damage: "damage"
            case .variables: "variables"
            case .note: "comment"
            }
        }
    }

    /// The command that a mutant lacks, in terms that are the same in every case.
    struct Mutation: Sendable, Hashable {
        let line: Int
        let index: Int
    }

    private enum CodingKeys: String, CodingKey {
        case kind, lab, step, stepNumber, subject, learner, mode, path, line, failure, warning, advice
        case labCase = "case"
    }

    package var kind: Kind
    package var lab: String
    /// The step's title; nil for a result about the whole lab.
    package var step: String?
    /// The step's number, from 1, among the steps of the mode.
    package var stepNumber: Int?
    /// What was tested, such as a solution, a wrong answer, a check or a mode.
    package var subject: String
    /// The learner whose seed was used.
    package var learner: String
    /// The id of the case that the seed draws.
    package var labCase: String?
    package var mode: String
    /// The lab's test file, if `line` is in that file.
    package var path: String?
    /// The line in the lab's file to look at.
    package var line: Int
    /// Nil if the test passed.
    package var failure: String?
    /// A finding that does not fail the lab.
    package var warning: String?
    /// The advice that `--advice` lists, each after the title of its check.
    package var advice: [String]?
    var reachedAdvice: [AdvicePart] = []
    /// Set on a finding that holds only if no other result has reached this part.
    var unreachedAdvice: AdvicePart?
    var mutation: Mutation?
    var freeAdvice: [FreeAdvice] = []
    /// The line of the author's comment that silences this finding.
    var noteLine: Int?
    /// Whether the solution that an `otherSeed` test played has passed.
    package internal(set) var isTransferable: Bool = false

    package var passed: Bool { failure == nil }
}

extension ProofResult {
    /// A result on the current step of a session.
    package init(_ kind: Kind, _ subject: String, in session: Session, line: Int, failure: String?) {
        self.init(
            kind: kind, lab: session.plan.lab.id, step: session.step.title, stepNumber: session.stepNumber,
            subject: subject, learner: session.identity.learner, labCase: session.plan.labCase?.id,
            mode: session.plan.mode.rawValue, line: line, failure: failure)
    }
}

/// The test results of one lab.
package struct LabReport: Sendable, Hashable, Encodable {
    package var lab: String
    package var path: String
    package var steps: Int
    /// In a lab with cases, the number for each case.
    package var seeds: Int
    /// The ids of the cases that were tested; nil if the lab has none.
    package var cases: [String]?
    package var results: [ProofResult]

    package var failures: [ProofResult] { results.filter { !$0.passed } }
    package var passed: Bool { !results.isEmpty && failures.isEmpty }
}

extension LabReport {
    /// The report of a lab that cannot be tested, with one failure for each problem.
    package init(untested lab: String, path: String, problems: [(subject: String, line: Int, message: String)]) {
        let results = problems.map { problem in
            ProofResult(
                kind: .lint, lab: lab, subject: problem.subject, learner: "", mode: "", line: problem.line,
                failure: problem.message)
        }
        self.init(lab: lab, path: path, steps: 0, seeds: 0, results: results)
    }
}
