import LabSandbox
import LabShell
import ShellSyntax

extension Session {
    /// Runs a line of the shell in the sandbox, monitoring the step's invariants every virtual second.
    mutating func run(_ text: String, eachSecond: ((borrowing Sandbox) -> Void)? = nil) -> [Effect] {
        let before = state
        state.sandbox.setMemory(undo: Int64(undoHistory.bytes))
        state.sandbox.reusesNames = rules.reusesNames
        state.shell.rules = rules.shell
        let (effects, ran) = state.run(text, stepStart: stepStart, eachSecond: eachSecond)
        state.shell.rules = ShellRules()
        state.sandbox.reusesNames = true
        if effects.contains(where: \.undoesInput) {
            state = before
            return effects
        }
        if let question = openPrediction, state.changes(since: before) != nil {
            state = before
            return [
                .refused("First say what you expect: \(question.ask) Type :answer N. Until then you can look around.")
            ]
        }
        writeCompleteFiles()
        let hasFailed = effects.contains { if case .error = $0 { true } else { false } }
        let isUndoable =
            rules.undoSkipsReads
            ? state.hasSomethingToUndo(since: before) : !hasFailed || !state.isUnchanged(since: before)
        if ran, isUndoable { undoHistory.remember(before, before: state, after: text) }
        return effects + broken(since: before)
    }

    mutating func runShown(_ number: Int, eachSecond: ((borrowing Sandbox) -> Void)? = nil) -> [Effect] {
        let commands = step.commands
        guard (1...max(1, commands.count)).contains(number), !commands.isEmpty else {
            return [.refused(noSuch("command", number, of: commands.count))]
        }
        let command = commands[number - 1]
        if let empty = command.blanks.first(where: { state.entered[$0] == nil }) {
            return [
                .refused("Blank \(empty) of this command is empty. Type :fill \(empty) VALUE, or the command itself.")
            ]
        }
        let text = command.text(entered: state.entered)
        return [.echo(text)] + run(text, eachSecond: eachSecond)
    }

    /// The invariants that broke since an earlier state.
    func broken(since before: SessionState) -> [Effect] {
        zip(state.invariants.keeps, zip(before.invariants.broken, state.invariants.broken)).compactMap {
            keep, reasons in
            guard reasons.0 == nil, let now = reasons.1 else { return nil }
            return .broken(title: keep.title, reasons: now)
        }
    }

    func noSuch(_ what: String, _ number: Int, of count: Int) -> String {
        switch count {
        case 0: "This step shows no \(what). Type :text to read it again."
        case 1: "This step has one \(what), number 1, and no number \(number). Type :text to see it."
        default: "This step has \(what)s 1 to \(count), and no number \(number). Type :text to see them."
        }
    }
}
