import LabFormat
import LabShell
import ShellSyntax

/// Plays the solutions and wrong answers of a step, each on a copy of the session that has just entered it.
package struct RoutePlayer {
    private let entry: Session

    private var step: StepPlan { entry.step }

    package init(entry: Session) {
        self.entry = entry
    }

    package var shownCommands: [RouteCommand] {
        (entry.writtenStep?.shells ?? []).flatMap { commands($0.fragment, $0.notes, $0.output) }
    }

    /// The commands of a route in the order in which it plays them.
    package func commands(of route: Route) -> [RouteCommand] {
        guard let step = entry.writtenStep, !route.isFileText else { return [] }
        if route.isOwn { return shownCommands }
        if let index = self.step.wrongs.firstIndex(of: route) {
            return commands(step.wrongs[index].fragment, step.wrongs[index].notes, nil)
        }
        guard let index = self.step.solutions.firstIndex(of: route) else { return [] }
        let solution = step.solutions[index - (self.step.solutions.count - step.solutions.count)]
        return commands(solution.fragment, solution.notes, nil)
    }

    private func commands(_ fragment: Fragment, _ notes: [CommandNote], _ output: OutputBlock?) -> [RouteCommand] {
        let words = Substitution(entry.plan.variables)
        let text = words.shell(fragment.filled)
        let expected = output.map { ExpectedOutput(text: words.text($0.text), line: $0.line) }
        let source = SourceText(text)
        // The lab was planned with these commands, so they parse.
        return ((try? CommandSplit.ranges(text)) ?? []).map { range in
            let first = fragment.line + source.line(of: range.lowerBound) - 1
            let last = fragment.line + source.line(of: max(range.lowerBound, range.upperBound - 1)) - 1
            let lines = first...max(first, last)
            return RouteCommand(
                text: source.slice(SourceSpan(start: range.lowerBound, end: range.upperBound)), lines: lines,
                notes: notes.filter { lines.contains($0.line) }, output: expected)
        }
    }

    /// Plays moves that should solve the step, and reports why and where they fail. `commands` are the commands among
    /// the moves.
    package func play(_ moves: [Move], _ commands: [RouteCommand], isForAuthor: Bool = false) -> (
        failure: (line: Int?, text: String)?, errors: [MoveFailure], end: Session
    ) {
        var session = entry
        let allErrors = session.playEach(moves)
        let errors = allErrors.filter { !isExpected($0, commands) }
        if let change = session.scenarioChanges.first {
            let text =
                "It changes the scenario: \(change.text). If learners may do that, add `allow: [\(change.entry)]` to the step."
            return ((nil, text), allErrors, session)
        }
        if let text = session.damageFailure { return ((nil, text), allErrors, session) }
        let verdicts = session.verdictsOfCheck()
        let line = errors.first?.command.flatMap { commands.indices.contains($0) ? commands[$0].lines.lowerBound : nil }
        guard session.hasPassed(step: step.number) else {
            let missing = verdicts.filter { !$0.holds && $0.part != .goal }
            let failures = missing.map { isForAuthor ? TaskFailure($0, in: session) : TaskFailure($0.reasons) }
            var text =
                "These tasks fail: "
                + zip(missing, failures).map { "\"\($0.title)\" (\($1.text))" }.joined(separator: "; ")
            if isForAuthor, errors.isEmpty, !session.checksThatNeedTime(among: verdicts).isEmpty {
                text += ". Time stands still between commands, so end the solution with `\(Session.waitCommand)`"
            }
            return ((line ?? failures.first?.line, text + (firstError(errors, commands) ?? "")), allErrors, session)
        }
        guard let line, let error = errors.first else { return (nil, allErrors, session) }
        return ((line, "The command on line \(line) fails: \(Self.withRemedy(error.text))"), allErrors, session)
    }

    package func isExpected(_ failure: MoveFailure, _ commands: [RouteCommand]) -> Bool {
        guard let place = failure.command, commands.indices.contains(place) else { return false }
        // A listener runs, and so fails, during a later wait.
        if commands[place].isWait, commands[..<place].contains(where: { $0.isListener && !$0.notes.isEmpty }) {
            return true
        }
        return commands[place].mayFail(with: failure.text)
    }

    /// The first command that failed, for the end of a message.
    package func firstError(_ errors: [MoveFailure], _ commands: [RouteCommand]) -> String? {
        guard let error = errors.first else { return nil }
        let place = error.command.flatMap { commands.indices.contains($0) ? commands[$0].lines.lowerBound : nil }
        return
            ". First error\(place.map { ", on line \(entry.plan.lab.testFile?.line($0) ?? $0)" } ?? ""): \(error.text)"
    }

    package static func withRemedy(_ error: String) -> String {
        error + (error.last.map(".?!".contains) == true ? "" : ".")
            + " If learners should see this error, add `// fails: NAME` after the command, with its name or with some of its words in quotes."
    }
}

/// A move of a route that could not be done, or ended with an error.
package struct MoveFailure: Sendable, Hashable {
    /// The command's place among those of the route, from 0; nil for a blank or a question.
    package let command: Int?
    package let text: String

    package init(command: Int?, text: String) {
        self.command = command
        self.text = text
    }
}

extension Session {
    /// For authors: which default constraint is broken, and how to lift it.
    package var damageFailure: String? {
        let harms = step.builtInConstraints.filter(\.isHarm).map(\.id)
        if !harms.isEmpty, let risk = rejectedRisks.first(where: { harms.contains($0.id) }) {
            return
                "It harms the cluster: \(risk.message) If that is intended, add `accepts: { \(risk.id): REASON }` to the step."
        }
        let entries = documentLosses.map(\.entry)
        guard !entries.isEmpty else { return nil }
        return
            "It loses or changes the lab's documents. If that is intended, add `allow: [\(entries.joined(separator: ", "))]` to the step."
    }
}
