import LabEngine
import LabFormat
import LabShell
import Signatures
import SimKernel

extension StepProof {
    /// No shortcut may earn points that the same run without it does not earn.
    ///
    /// - Parameter end: The state after the first solution, which tells how long to wait.
    func shortcuts(solvedAt end: Session) -> [ProofResult] {
        guard !step.checks.isEmpty else { return [] }
        var start: Session = entry
        start.playEach(step.quizzes.filter(\.predict).map(Move.answer))
        // The watch then also notices what the step allows, which is no shortcut.
        start.fixAllowedChanges()
        let until: Micros = end.state.now
        let shown: [Input] = shownInputs
        var runs: [IdleRun] = [IdleRun([], from: start, until: until)]
        if !shown.isEmpty { runs.append(IdleRun(shown, from: start, until: until)) }
        var results: [ProofResult] = []
        for shortcut in Shortcut.all where !step.solutions.contains(where: shortcut.isUsed) {
            var gains: [Int: [Input]] = [:]
            var applies = false
            for index in runs.indices {
                guard let found = runs[index].gains(by: shortcut) else { continue }
                applies = true
                gains.merge(found) { first, _ in first }
            }
            let survivors: [ProofResult] = step.checks.enumerated().compactMap { index, check in
                guard let inputs = gains[index] else { return nil }
                let failure: String =
                    "The check \"\(check.title)\" earns points after \(Self.text(inputs)). \(remedy(for: shortcut))"
                var found = scenarioResult(.shortcut, shortcut.name, line: check.line, failure: failure)
                found.noteLine = check.noteLine(for: .shortcut)
                return found
            }
            results += survivors
            if applies, survivors.allSatisfy({ $0.noteLine != nil }) {
                results.append(result(.shortcut, shortcut.name, line: step.line, failure: nil))
            }
        }
        return results
    }

    /// The shown commands without open blanks, and the default try.
    var shownInputs: [Input] {
        step.nodes.flatMap { node -> [Input] in
            switch node {
            case .shell(let shell): shell.commands.filter(\.blanks.isEmpty).map { Input.runShown($0.number) }
            case .controls: [Input.runTry("")]
            default: []
            }
        }
    }

    private func remedy(for shortcut: Shortcut) -> String {
        let note = "add `// shortcut ok: reason` to the check"
        if shortcut.target == .data {
            return entry.plan.lab.fixesDocuments
                ? "Also check that the data is still there, or \(note)."
                : "Remove `documents: open` from the front matter, or \(note)."
        }
        if shortcut.target == .scenario, !entry.plan.lab.fixesScenario {
            return "Remove `scenario: open` from the front matter, so that changing the problem earns nothing."
        }
        let key: String = entry.plan.lab.fixesScenario ? "" : "remove `scenario: open` and "
        return "Make the check notice this, \(key)add `fixed: [\(shortcut.entry)]` to the step, or \(note)."
    }

    /// The inputs as a learner types them. Of many that begin alike, only the first two are spelled out.
    private static func text(_ inputs: [Input]) -> String {
        var rest: ArraySlice<String> = inputs.map { $0.line() }[...]
        var parts: [String] = []
        while let call = rest.first?.prefix(while: { $0 != "(" }) {
            let alike: Int = rest.prefix { $0.prefix { $0 != "(" } == call }.count
            parts += rest.prefix(alike > 3 ? 2 : alike).map { "`\($0)`" }
            if alike > 3 { parts.append("\(alike - 2) more like these") }
            rest = rest.dropFirst(alike)
        }
        return parts.joined(separator: ", ")
    }
}

/// What a learner does without thinking: some inputs, and a wait. The checks are read before and after the wait.
private struct IdleRun {
    private let inputs: [Input]
    private let wait: Input
    /// The sessions before each input, and before the wait.
    private let sessions: [Session]
    /// The verdicts without a shortcut, before and after the wait. They are only needed if a shortcut earns points.
    private var plain: [[Verdict]?] = [nil, nil]

    /// The wait lasts until the given time, and at least a minute.
    init(_ inputs: [Input], from start: Session, until: Micros) {
        var session: Session = start
        var sessions: [Session] = [start]
        for input in inputs {
            _ = session.perform(input)
            sessions.append(session)
        }
        let minute: Micros = Micros.seconds(Int64(60))
        let minutes: Micros = max(1, (until - session.state.now + minute / 2) / minute)
        self.inputs = inputs
        self.sessions = sessions
        wait = .command("wait(\"\(minutes)m\")")
    }

    /// Takes a shortcut wherever it applies between the inputs. Returns the checks that gain by it, by index, each with
    /// the inputs up to then; nil if it never applies.
    mutating func gains(by shortcut: Shortcut) -> [Int: [Input]]? {
        var session: Session = sessions[0]
        var typed: [Input] = []
        var isTaken = false
        for index in sessions.indices {
            let commands: [Input] = session.take(shortcut)
            isTaken = isTaken || !commands.isEmpty
            typed += commands
            guard index < inputs.count else { break }
            typed.append(inputs[index])
            if isTaken { _ = session.perform(inputs[index]) } else { session = sessions[index + 1] }
        }
        guard isTaken else { return nil }
        var gains: [Int: [Input]] = [:]
        for index in gainingChecks(in: session, hasWaited: false) { gains[index] = typed }
        _ = session.perform(wait)
        for index in gainingChecks(in: session, hasWaited: true) where gains[index] == nil {
            gains[index] = typed + [wait]
        }
        return gains
    }

    private mutating func gainingChecks(in session: Session, hasWaited: Bool) -> [Int] {
        let own: [Verdict] = session.checkVerdicts
        guard (own + session.builtInVerdicts()).brokenConstraints.isEmpty else { return [] }
        let passes: Bool = own.allSatisfy(\.holds)
        // A keep earns its points, and a check without points matters, only if all checks hold.
        let earning: [Int] = own.indices.filter { passes || (own[$0].part == .check && own[$0].points > 0) }
        guard !earning.isEmpty else { return [] }
        let others: [Verdict] = plainVerdicts(hasWaited: hasWaited)
        return earning.filter { own[$0].points > others[$0].points || (own[$0].holds && !others[$0].holds) }
    }

    private mutating func plainVerdicts(hasWaited: Bool) -> [Verdict] {
        let index: Int = hasWaited ? 1 : 0
        if let known = plain[index] { return known }
        var session: Session = sessions[inputs.count]
        if hasWaited { _ = session.perform(wait) }
        let verdicts: [Verdict] = session.checkVerdicts
        plain[index] = verdicts
        return verdicts
    }
}

extension Session {
    fileprivate var checkVerdicts: [Verdict] { step.checks.map { verdict($0, explains: false) } }

    /// Runs a shortcut's commands, except those that fail or that the scenario's watch notices. Returns those that ran.
    mutating func take(_ shortcut: Shortcut) -> [Input] {
        var taken: [Input] = []
        for command in shortcut.commands(in: state) {
            var next: Session = self
            let effects: [Effect] = next.perform(.command(command))
            guard effects.allSatisfy({ $0.failureText == nil }), next.scenarioChanges.isEmpty else { continue }
            self = next
            taken.append(.command(command))
        }
        return taken
    }
}
