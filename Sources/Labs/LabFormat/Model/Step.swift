package import Signatures

/// A step of a lab: a `##` heading and its content.
package struct Step: Sendable, Hashable {
    static let defaultMinutes = 5

    package var id: String
    /// The heading as plain text.
    package let title: String
    /// The heading as Markdown.
    package internal(set) var heading = ""
    /// Whether the heading ends with `{.reading}`.
    var isReading = false
    /// The texts of the deeper headings.
    var subheadings: [String] = []
    /// The heading's line.
    package let line: Int
    /// The estimated time that a learner needs.
    package var minutes: Int = 0
    /// The sum of the parts' points; 0 marks a step as reading.
    package internal(set) var points: Int = 0
    /// The value of `points:`; nil if it is left out.
    package internal(set) var declaredPoints: Int?
    var pointsPosition: SourcePosition?
    /// Whether a block of the step could not be parsed, so that missing parts must not be reported.
    var isIncomplete = false
    package var enhancement: LabReference?
    /// The modes in which the step is played; the lab's by default.
    package var modes: [Mode] = []
    /// The help shown beside the text; nil if learners see only the step's own commands.
    package var help: StepHelp?
    package internal(set) var scene: LabReference?
    /// The subjects that the scene shows; variables are not replaced yet.
    package internal(set) var parts: [LabReference] = []
    /// Whether learners can have the solution's scene outlined in their own.
    package internal(set) var showsGoal = false
    /// How long an action in the scene takes to show, such as `10s`.
    package internal(set) var wait: String?
    /// What stays hidden until it is introduced: parts of the scene, and cases of `Reveal`.
    package internal(set) var revealed: [LabReference] = []
    /// The earlier step whose dashboard this one shows again.
    package internal(set) var dashboard: LabReference?
    /// The line above the dashboard, which may have `{{= values}}`.
    package internal(set) var caption: LabReference?
    /// The `alert` block.
    package internal(set) var alert: Prose?
    /// Where the step has `playback: incident`; nil if it does not.
    var incidentPosition: SourcePosition?
    /// Replaces the lab's `connection`.
    package internal(set) var connection: String?
    /// Ids of the steps that must have passed.
    package var needs: [LabReference] = []
    /// What a learner may change although it is part of the scenario, and what else they may not change. Each is a
    /// `ScenarioEntry` in which variables are not replaced yet.
    package internal(set) var allowed: [LabReference] = []
    package internal(set) var fixed: [LabReference] = []
    /// The risks that a solution may have, each with the reason in Markdown.
    package internal(set) var acceptedRisks: [RiskKind: String] = [:]
    /// The risks that are constraints, in the order of `RiskKind`.
    package internal(set) var rejectedRisks: [RiskKind] = []
    /// Prose and visible blocks in file order.
    package internal(set) var nodes: [LabNode] = []
    package internal(set) var data: [DataEntry] = []
    /// In the order in which they run.
    package var setup: [ShellBlock] = []
    /// The `shell solution` blocks in file order.
    package var solutions: [SolutionBlock] = []
    package var wrongs: [WrongBlock] = []
    package internal(set) var claims: [ClaimBlock] = []
    package internal(set) var files: [FileBlock] = []
    package var hints: [Prose] = []
    /// The `passed` blocks: one for all cases, and one for each case.
    package internal(set) var closingTexts: [Prose] = []
}

/// Help that is derived from a step's solution.
package enum StepHelp: String, Sendable, Hashable, CaseIterable {
    /// The functions and methods that the solution uses, each with what it does.
    case words
}

extension Step {
    /// Whether the step opens with the playback of the lab's setups.
    package var playsIncident: Bool { incidentPosition != nil }

    /// The `passed` blocks as one text.
    package var passed: Prose? {
        guard closingTexts.count > 1 else { return closingTexts.first }
        return Prose(markdown: closingTexts.map(\.markdown).joined(separator: "\n\n"), line: closingTexts[0].line)
    }

    /// The texts that may contain `{{= values}}`, apart from those of checks and predictions.
    var textsWithValues: [Prose] { closingTexts + (alert.map { [$0] } ?? []) }

    /// The `shell given` blocks: functions and data that learners can use in every mode.
    package var given: [ShellBlock] {
        nodes.compactMap { node in if case .given(let block) = node { block } else { nil } }
    }

    /// In a step with one check besides its constraints, a wrong answer without `fails=` fails that check.
    mutating func completeWrongAnswers() {
        let tasks = checks.filter { !$0.isConstraint }
        guard tasks.count == 1, let check = tasks.first else { return }
        for index in wrongs.indices where wrongs[index].fails.isEmpty {
            wrongs[index].fails = [LabReference(name: check.title, position: check.titlePosition)]
        }
    }

    package var shells: [ShellBlock] {
        nodes.compactMap { node in if case .shell(let block) = node { block } else { nil } }
    }

    package var checks: [CheckBlock] {
        nodes.compactMap { node in if case .check(let block) = node { block } else { nil } }
    }

    package var goals: [GoalBlock] {
        nodes.compactMap { node in if case .goal(let block) = node { block } else { nil } }
    }

    package var quizzes: [QuizBlock] {
        nodes.compactMap { node in if case .quiz(let block) = node { block } else { nil } }
    }

    package var fills: [FillBlock] {
        nodes.compactMap { node in if case .fill(let block) = node { block } else { nil } }
    }

    package var controls: ControlsBlock? {
        for case .controls(let block) in nodes where !block.isForm { return block }
        return nil
    }

    package var views: [ViewBlock] {
        nodes.compactMap { node in if case .view(let block) = node { block } else { nil } }
    }

    /// The step's solutions: first its own commands with their blanks filled, if they have blanks or there is no
    /// `shell solution`, then each `shell solution`; variables are not replaced yet.
    package var referenceSolutions: [(name: String?, source: String)] {
        let own = editsFile ? [] : shells
        let isSolution = solutions.isEmpty || own.contains { !$0.fragment.blanks.isEmpty }
        let first =
            isSolution && !own.isEmpty ? [(name: String?.none, source: own.map(\.fragment.filled).joined())] : []
        return first + solutions.map { (name: $0.name, source: $0.source.text) }
    }
}
