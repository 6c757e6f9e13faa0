import LabFormat
import ShellSyntax

/// Mutation tests: each command and assertion is removed in turn, and something must fail.
extension StepProof {
    /// Removes each command of the step's solutions in turn. `failsLaterStep` says whether later steps fail from a
    /// state.
    ///
    /// Read-only commands and those with a `// mutant ok: reason` comment are exempt.
    func commandMutants(failsLaterStep: (Session) -> Bool) -> [ProofResult] {
        // Shown commands make the data of the exercises below them, whether or not the learner runs them.
        let makesData = entry.plan.steps[entry.current...].flatMap(\.exercises).contains(where: \.usesLabData)
        return step.solutions.filter { !($0.isOwn && makesData) }.flatMap { route -> [ProofResult] in
            let commands = commands(of: route)
            let changes = changes(by: commands, of: route)
            return commands.indices.filter { commands[$0].note == nil && changes[$0] != nil }.map { index in
                var moves = step.moves(route)
                let places = moves.indices.filter { if case .command = moves[$0] { true } else { false } }
                moves.remove(at: places[index])
                var rest = commands
                rest.remove(at: index)
                let (failure, end) = play(moves, rest)
                let isDetected = failure != nil || commands[index].output != nil || failsLaterStep(end)
                let line = commands[index].lines.lowerBound
                var found: ProofResult = result(
                    .mutant, Self.shortened(commands[index].text), line: line,
                    failure: isDetected ? nil : "Nothing fails without this command. Remove it.")
                found.mutation = .command(line: line, index: index)
                if !isDetected, let check = check(closestTo: commands[index].text) {
                    found.line = check.line
                    found.failure =
                        "The step passes without the command on line \(line), which changes \(changes[index] ?? ""). Check for that in \"\(check.title)\", remove the command, or add `// mutant ok: reason` after it."
                }
                return found
            }
        }
    }

    /// What each command of a route changes, in words; nil for one that only reads.
    private func changes(by commands: [RouteCommand], of route: Route) -> [String?] {
        var session = entry
        var found: [String?] = []
        for move in step.moves(route) {
            let before = session.state
            session.playEach([move])
            guard case .command(let text) = move else { continue }
            found.append(session.state.changes(since: before) ?? (Self.assigns(text) ? "a variable" : nil))
        }
        return found + Array(repeating: "the sandbox", count: max(commands.count - found.count, 0))
    }

    private static func assigns(_ text: String) -> Bool {
        guard case .success(let program) = Parser.parse(text) else { return true }
        return program.statements.contains { statement in
            guard case .expression(let expression) = statement.kind else { return true }
            switch expression.kind {
            case .assign, .update: return true
            default: return false
            }
        }
    }

    /// The check that has the most names in common with a command; nil if the step has none.
    private func check(closestTo command: String) -> CheckPlan? {
        let names = Self.names(in: command)
        return step.checks.filter { $0.kind != .keep }.max { first, second in
            names.intersection(Self.names(in: first.text)).count < names.intersection(Self.names(in: second.text)).count
        }
    }

    private static func names(in text: String) -> Set<Substring> {
        Set(text.split { !$0.isLetter && !$0.isNumber && $0 != "_" })
    }

    /// Removes each assertion in turn from checks that have several, except `check each`, whose assertions earn points
    /// of their own.
    ///
    /// Without the assertion the check must hold where it should fail: before anything is done, or after a wrong answer
    /// that names it. A comment `// mutant ok: reason` on the line above exempts the assertion.
    func assertionMutants() -> [ProofResult] {
        let checks: [CheckPlan] = step.checks.filter { $0.kind != .each && $0.script.assertions.count > 1 }
        guard checks.contains(where: { !$0.mutants.isEmpty }) else { return [] }
        let states = [(route: Route?.none, end: entry)] + step.wrongs.map { ($0, end(of: $0)) }
        let solved = step.solutions.first.map(end)
        return checks.flatMap { check in
            let failing = states.filter { $0.route?.fails.contains(check.title) ?? (check.kind != .keep) }
            return check.mutants.enumerated().map { index, mutant in
                // An assertion may have a side effect that a later one depends on.
                let isNeeded = solved.map { !$0.holds(mutant.check) } ?? false
                let isDetected =
                    isNeeded
                    || failing.contains { route, end in
                        check.kind == .keep ? isKept(mutant.check, after: route) : end.holds(mutant.check)
                    }
                var found: ProofResult = result(
                    .mutant, Self.shortened(mutant.assertion), line: check.line,
                    failure: isDetected
                        ? nil
                        : "The check \"\(check.title)\" gives the same results without this assertion. Add a wrong answer that only this assertion catches, or add `// mutant ok: reason` on the line above it."
                )
                found.mutation = .assertion(checkLine: check.line, index: index)
                return found
            }
        }
    }

    private func end(of route: Route) -> Session {
        var session = entry
        session.playEach(step.moves(route))
        return session
    }

    /// Whether an invariant holds all through a wrong answer.
    private func isKept(_ keep: CheckPlan, after route: Route?) -> Bool {
        guard let route else { return false }
        var session = entry
        session.state.invariants = InvariantMonitor([keep])
        session.playEach(step.moves(route))
        return session.state.invariants.reasons(of: keep.title).isEmpty
    }

    /// Shortens a text to one line of at most 60 characters.
    private static func shortened(_ text: String) -> String {
        let line = text.split(whereSeparator: \.isWhitespace).joined(separator: " ")
        return line.count > 60 ? line.prefix(57) + "..." : line
    }
}

extension Session {
    /// Whether all assertions of a check hold in the present state.
    fileprivate func holds(_ check: CheckPlan) -> Bool {
        state.evaluator(stepStart).outcome(of: check).holds.allSatisfy(\.self)
    }
}

extension CheckPlan {
    /// Its assertions as they are written.
    fileprivate var text: String { script.assertions.map(\.source).joined(separator: "\n") }

    /// The check without one of its assertions, for each that has no note.
    fileprivate var mutants: [(assertion: String, check: CheckPlan)] {
        script.lines.indices.compactMap { index in
            guard case .assertion(let assertion) = script.lines[index], !hasNote(above: index) else { return nil }
            var rest = script
            rest.lines.remove(at: index)
            return (assertion.source, CheckPlan(kind: kind, title: title, points: points, script: rest, line: line))
        }
    }

    /// Whether a comment between this line and the one before it begins with `mutant ok:`.
    private func hasNote(above index: Int) -> Bool {
        guard case .assertion(let assertion) = script.lines[index] else { return false }
        let start = index > 0 ? script.lines[index - 1].end : 0
        return script.notes.contains { note in
            note.span.start >= start && note.span.end <= assertion.span.start && note.text.contains("mutant ok:")
        }
    }
}

extension CheckScript.Line {
    fileprivate var end: Int {
        switch self {
        case .constant(let statement), .action(let statement): statement.span.end
        case .assertion(let assertion): assertion.span.end
        }
    }
}
