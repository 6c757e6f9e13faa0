import LabEngine
import LabFormat
import LabShell
import ShellSyntax

/// Mutation tests: each command and assertion is removed in turn, and something must fail.
extension StepProof {
    /// Removes each command of the step's solutions in turn. `failsLaterStep` says whether later steps fail from a
    /// state.
    ///
    /// Read-only commands, shown ones without a blank, waits, and those that should fail are exempt. So is a command
    /// that sets `db` or an earlier variable again, because a learner's shell may have another value there.
    func commandMutants(failsLaterStep: (Session) -> Bool) -> [ProofResult] {
        let shown = step.commands.filter(\.blanks.isEmpty)
        let earlierNames = Set(entry.state.shell.variableNames + ["db"])
        return step.solutions.flatMap { route -> [ProofResult] in
            let commands = player.commands(of: route)
            let changes = changes(by: commands, of: route)
            let removable = commands.indices.filter {
                commands[$0].notes.allSatisfy { $0.kind == .exemption } && changes[$0] != nil
                    && !shown.contains(where: CommandSpelling(commands[$0].text).matches)
                    && Self.assignedNames(in: commands[$0].text).isDisjoint(with: earlierNames)
            }
            return removable.map { index in
                var moves = step.moves(route)
                let places = moves.indices.filter { if case .command = moves[$0] { true } else { false } }
                moves.remove(at: places[index])
                var rest = commands
                rest.remove(at: index)
                let (failure, errors, end) = player.play(moves, rest)
                let isDetected =
                    failure != nil || missingError(of: rest, among: errors) != nil || commands[index].output != nil
                    || failsLaterStep(end)
                let line = commands[index].lines.lowerBound
                var found: ProofResult = result(
                    .mutant, Self.shortened(commands[index].text), line: line,
                    failure: isDetected ? nil : "Nothing fails without this command. Remove it.")
                found.noteLine = commands[index].notes.first?.line
                found.mutation = ProofResult.Mutation(line: line, index: index)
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
        guard case .success(let program) = Parser.parseBlock(text) else { return true }
        return program.statements.contains { statement in
            if case .word(.commandLine) = statement.kind { return false }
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
        return step.checks.filter { !$0.holdsFromStart }.max { first, second in
            names.intersection(Self.names(in: first.text)).count < names.intersection(Self.names(in: second.text)).count
        }
    }

    private static func names(in text: String) -> Set<Substring> {
        Set(text.split { !$0.isLetter && !$0.isNumber && $0 != "_" })
    }

    /// Lists the conditions of checks that nothing tests: assertions, and the operands of `&&` in them. Those of a
    /// `check each` earn points of their own, and a comment `// mutant ok: reason` on the line above exempts one.
    ///
    /// A condition is tested if the check without it holds where it should fail: before anything is done, after a wrong
    /// answer that names it, or after a shortcut.
    func untestedConditions() -> [ProofResult] {
        let checks = step.checks.filter { $0.kind != .each && !$0.mutants.isEmpty }
        guard !checks.isEmpty else { return [] }
        let states = [(route: Route?.none, end: entry)] + step.wrongs.map { ($0, end(of: $0)) }
        let solved = step.solutions.first.map(end)
        let shortcuts = [entry, solved].compactMap(\.self).flatMap { start in
            Shortcut.all.compactMap { shortcut -> Session? in
                var session = start
                return session.take(shortcut).isEmpty ? nil : session
            }
        }
        return checks.flatMap { check in
            let failing = states.filter { state in
                guard let route = state.route else { return !check.holdsFromStart }
                return route.fails.isEmpty ? !state.end.holds(check) : route.fails.contains(check.title)
            }
            return check.mutants.map { mutant in
                // An assertion may have a side effect that a later one depends on.
                let isTested =
                    solved?.holds(mutant.check) == false
                    || failing.contains {
                        check.kind == .keep ? isKept(mutant.check, after: $0.route) : $0.end.holds(mutant.check)
                    }
                    || shortcuts.contains { $0.holds(mutant.check) && !$0.holds(check) }
                let part = AdvicePart(
                    line: check.line + check.script.source.line(of: mutant.condition.span.start),
                    field: check.script.source.slice(mutant.condition.span))
                let text = Self.shortened(part.field ?? "")
                var found = result(
                    isTested ? .mutant : .advice, isTested ? text : "not tested", line: part.line, failure: nil)
                if isTested {
                    found.reachedAdvice = [part]
                } else {
                    found.unreachedAdvice = part
                    found.advice = ["\(check.title): no wrong answer fails only because of \(text)"]
                }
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
        session.monitor(only: keep)
        session.playEach(step.moves(route))
        return session.state.invariants.reasons(of: keep.title).isEmpty
    }

    /// Shortens a text to one line of at most 60 characters.
    static func shortened(_ text: String) -> String {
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

    /// The check without one of its conditions, for each that has no note. Empty if it has only one.
    fileprivate var mutants: [(condition: Expression, check: CheckPlan)] {
        guard script.assertions.flatMap(\.expression.conditions).count > 1 else { return [] }
        return script.lines.indices.flatMap { index -> [(Expression, CheckPlan)] in
            guard case .assertion(let assertion) = script.lines[index], !hasNote(above: index) else { return [] }
            let conditions = assertion.expression.conditions
            return conditions.map { removed in
                var rest = script
                let others = conditions.filter { $0.span != removed.span }.map { condition -> CheckScript.Line in
                    var other = assertion
                    other.expression = condition
                    return .assertion(other)
                }
                rest.lines.replaceSubrange(index...index, with: others)
                return (removed, replacingScript(with: rest))
            }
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

extension Expression {
    /// The operands of `&&`, or else the expression itself.
    fileprivate var conditions: [Expression] {
        if case .logical(.and, let left, let right) = withoutParentheses.kind {
            left.conditions + right.conditions
        } else {
            [self]
        }
    }
}
