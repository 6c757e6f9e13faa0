import LabEngine
import LabFormat
import LabShell

/// What the commands of a `shell` block did.
struct BlockRun {
    let expected: ExpectedOutput?
    let commands: [RouteCommand]
    let effects: [[Effect]]

    var printed: String { Array(effects.joined()).printedText }

    /// An `output` block may also have an error as the shell shows it, below its line of code.
    var hasExpectedOutput: Bool {
        guard let expected else { return true }
        return [rendered(keepsHints: true), rendered(keepsHints: false), printed].contains { expected.matches($0) }
    }

    private func rendered(keepsHints: Bool) -> String {
        effects.joined().map { effect -> Effect in
            guard case .error(var error, let source) = effect else { return effect }
            if !keepsHints { error.hint = nil }
            return .output(error.rendered(source: source))
        }.printedText
    }

    var unexpectedError: (command: RouteCommand, text: String)? {
        for (command, effects) in zip(commands, effects) {
            if let text = effects.compactMap(\.failureText).first, !command.mayFail(with: text) {
                return (command, text)
            }
        }
        return nil
    }

    var errors: [MoveFailure] {
        effects.enumerated().flatMap { place, effects in
            effects.compactMap(\.failureText).map { MoveFailure(command: place, text: $0) }
        }
    }

    var passes: Bool { unexpectedError == nil && hasExpectedOutput }
}

extension StepProof {
    /// One run for each `shell` block. A block that fails by itself may need the task above it to be solved.
    var blockRuns: [BlockRun] {
        guard !step.shells.isEmpty else { return [] }
        func runs(solvesTasks: Bool) -> [BlockRun] {
            var commands = player.shownCommands[...]
            return zip(step.shells, entry.playLesson(solvesTasks: solvesTasks)).map { shell, effects in
                defer { commands = commands.dropFirst(effects.count) }
                return BlockRun(
                    expected: shell.expectedOutput, commands: Array(commands.prefix(effects.count)), effects: effects)
            }
        }
        let alone = runs(solvesTasks: false)
        return alone.allSatisfy(\.passes) ? alone : zip(alone, runs(solvesTasks: true)).map { $0.passes ? $0 : $1 }
    }

    /// Tests that each shown command runs, and that each block prints its expected output.
    func shownBlocks() -> [ProofResult] {
        // If the shown commands are a solution, its test reports their errors.
        let isSolution = step.solutions.first?.isOwn == true
        guard !isSolution || step.shells.contains(where: { $0.expectedOutput != nil }) else { return [] }
        return blockRuns.flatMap { run -> [ProofResult] in
            var results: [ProofResult] = []
            if !isSolution, let command = run.unexpectedError?.command ?? run.commands.first {
                let failure = run.unexpectedError.map { "It fails: \(RoutePlayer.withRemedy($0.text))" }
                results.append(
                    result(.command, Self.shortened(command.text), line: command.lines.lowerBound, failure: failure))
            }
            if !isSolution, run.unexpectedError == nil, let missing = missingError(of: run.commands, among: run.errors)
            {
                results.append(missing)
            }
            guard let expected = run.expected else { return results }
            let failure =
                run.hasExpectedOutput
                ? nil
                : "The output differs (- expected, + actual). If the actual one is right, record it with `shardlab test --update`.\n"
                    + expected.diff(run.printed)
            return results + [
                result(.output, "the output on line \(expected.line)", line: expected.line, failure: failure)
            ]
        }
    }

    /// Warns of a lab whose commands are all in ordinary code blocks, so that no test runs them.
    func commandsInCode() -> [ProofResult] {
        let lab = entry.plan.lab
        guard step.number == 1, entry.plan.steps.allSatisfy({ $0.solutions.isEmpty && $0.exercises.isEmpty }) else {
            return []
        }
        for case .code(let code) in lab.intro + lab.steps.flatMap(\.nodes)
        where code.text.contains(/\b(db|sh)\.\w+[.(]/) {
            let advice =
                "No command of this lab runs. Use `shell` blocks, or convert it with `shardlab new topic/name --from FILE`."
            return [result(.command, Self.shortened(code.text), line: code.line, failure: advice).asWarning]
        }
        return []
    }

    /// A command's error, and how to allow it.

}
