import LabEngine
import LabFormat
import ShellSyntax

/// Tests the comments with which an author expects an error, or silences a finding.
extension StepProof {
    private static let silencedKinds: [ProofResult.Kind] = [.advice, .controls, .field, .leak, .shortcut, .variables]

    /// The first command with `// fails:` that has no error. `errors` are those of playing the commands.
    func missingError(of commands: [RouteCommand], among errors: [MoveFailure]) -> ProofResult? {
        for (place, command) in commands.enumerated() {
            guard let expected = command.expectedError else { continue }
            // A listener fails during a later wait.
            let own = errors.filter { command.isListener ? ($0.command ?? -1) > place : $0.command == place }
            guard !own.contains(where: { command.mayFail(with: $0.text) }) else { continue }
            let outcome = own.first.map { "fails with: \($0.text)" } ?? "succeeds."
            return result(
                .command, Self.shortened(command.text), line: command.lines.lowerBound,
                failure: "It should fail with \(expected), but \(outcome)")
        }
        return nil
    }

    /// A warning for each comment, of which `ProofResult.applyingNotes` keeps those that have silenced nothing.
    func notes() -> [ProofResult] {
        var lines: [(kind: ProofResult.Kind, line: Int)] = step.checks.flatMap { check in
            Self.silencedKinds.compactMap { kind in check.noteLine(for: kind).map { (kind, $0) } }
        }
        let routes = step.solutions.filter { !$0.isOwn } + step.wrongs
        for command in player.shownCommands + routes.flatMap(player.commands) where !command.isListener {
            lines += command.notes.filter { $0.kind == .exemption }.map { (.mutant, $0.line) }
        }
        let advice = "This comment silences nothing with these seeds. Remove it."
        let withoutReason = notesWithoutReason
        lines.removeAll { note in withoutReason.contains { $0.line == note.line } }
        return withoutReason
            + lines.map { kind, line in
                var found = result(.note, "\(kind.name) ok", line: line, failure: advice).asWarning
                found.noteLine = line
                return found
            }
    }

    private var notesWithoutReason: [ProofResult] {
        step.checks.flatMap { check in
            check.script.notes.filter { $0.text.trimmed.hasSuffix(" ok:") }.map { note in
                let line = check.line + check.script.source.line(of: note.span.start)
                return result(.note, check.title, line: line, failure: "This comment gives no reason. Add one.")
            }
        }
    }
}

extension CheckPlan {
    /// The line in the lab's file of a comment such as `// shortcut ok: reason`.
    func noteLine(for kind: ProofResult.Kind) -> Int? {
        script.notes.first { $0.text.contains("\(kind.name) ok:") }.map { line + script.source.line(of: $0.span.start) }
    }
}

extension ProofResult {
    /// Removes the findings that a comment silences, and the warnings about the comments that do so.
    static func applyingNotes(to results: [ProofResult]) -> [ProofResult] {
        let findings = results.filter { $0.kind != .note && (!$0.passed || $0.warning != nil) }
        var settled = Set(findings.compactMap(\.noteLine))
        // A failure may have stopped the run before the test that needs a comment.
        let isComplete = findings.allSatisfy { $0.passed || $0.noteLine != nil }
        return results.filter { result in
            guard let line = result.noteLine else { return true }
            return result.kind == .note && isComplete && settled.insert(line).inserted
        }
    }
}
