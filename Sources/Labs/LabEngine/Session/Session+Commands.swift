import LabFormat
import LabSandbox
import LabShell
import ShellSyntax
import SimKernel
import Wording

extension Session {
    /// Runs a line of the shell in the sandbox, monitoring the step's invariants every virtual second.
    ///
    /// `line` is the number of the shown command that was chosen; nil for a typed one.
    mutating func run(_ text: String, line: Int? = nil, isTry: Bool = false, spectator: Spectator? = nil) -> [Effect] {
        defer { state.recentCommands = state.recentCommands.suffix(99) + [journal.lines.count + 1] }
        if isDeferred { state.shell.withholdTestResults() }
        let before = state
        state.sandbox.setMemory(undo: Int64(undoHistory.bytes))
        state.shell.allowsCommandLines = rules.takesCommandLines
        state.shell.runsLabCode = isTry || isShownAsWritten(text)
        var (effects, ran) = state.run(text, stepStart: stepStart, spectator: spectator)
        state.shell.allowsCommandLines = true
        state.shell.runsLabCode = false
        if effects.contains(where: \.undoesInput) {
            state = before
            return effects
        }
        if let question = openPrediction, state.changes(since: before) != nil {
            state = before
            return [
                .refused(
                    "Make a prediction before you change anything: \(plan.values.plain(question.ask))",
                    .answer(question: question.number, isOnly: step.quizzes.count == 1))
            ]
        }
        let hasNewTrials = trialReport != nil && trialReport !== before.shell.trialReport
        if hasNewTrials { effects.append(.output(trialLines)) }
        if ran { state.historyBox.value.showsTrials = hasNewTrials }
        writeCompleteFiles()
        watchDocuments()
        let hasFailed = effects.contains { if case .error = $0 { true } else { false } }
        let isUndoable =
            rules.undoSkipsReads
            ? state.hasSomethingToUndo(since: before) : !hasFailed || !state.isUnchanged(since: before)
        if ran, isUndoable {
            undoHistory.remember(before, before: state, after: text)
            state.tries.noteChange(by: text)
            discardFunctionResult()
        }
        guard ran else { return effects + broken(since: before) }
        let spelling = CommandSpelling(text)
        let shown: ShownCommand? = line.map { step.commands[$0 - 1] } ?? shownCommand(matching: spelling)
        // A shown command may be meant to fail. If it has blanks, the learner's text is the likely cause, so it does
        // not count as run.
        if let shown, !hasFailed || shown.blanks.isEmpty { state.ranLines.insert(shown.number) }
        let (calls, earlier) = (state.shell.calls, before.shell.calls)
        let mayHaveWritten = calls.writes != earlier.writes || calls.possibleWrites != earlier.possibleWrites
        if shown == nil, mayHaveWritten { state.hasOwnWrites = true }
        if mayHaveWritten, isUndoable { noteAction(text, at: before.now) }
        if fillsExplanations || step.rejectsRisks {
            noteForReview(spelling, since: before, mayHaveWritten: mayHaveWritten)
        }
        let isLabCommand = isTry || shown?.blanks.isEmpty ?? false
        attributeOutages(since: before, isLabCommand: isLabCommand)
        if case let count = weakWrites(since: before), count > 0,
            isLabCommand || calls.labWrites != earlier.labWrites || isShownAsWritten(text)
        {
            state.historyBox.value.labWeakWrites += count
        }
        keepReply(effects, to: shown, spelledAs: spelling)
        return effects + broken(since: before)
            + settlePredictions(after: spelling, isShown: shown != nil, hasChanged: isUndoable)
    }

    /// The first matching shown command that has not run yet. Learners wait for many reasons, so a `wait` only matches
    /// when it is next.
    private func shownCommand(matching spelling: CommandSpelling) -> ShownCommand? {
        let open: [ShownCommand] = step.commands.filter { !hasRun(line: $0.number) }
        let last: Int = state.ranLines.max() ?? 0
        let next: [ShownCommand] = open.filter { $0.number <= last + 1 }
        return (spelling.isWait ? next : open).first(where: spelling.matches)
    }

    mutating func runShown(_ number: Int, spectator: Spectator? = nil) -> [Effect] {
        let commands = step.commands
        guard let command = commands[number: number] else { return [noSuch("command", number, of: commands.count)] }
        if let empty = command.blanks.first(where: { state.entered[$0] == nil }) {
            return [.refused("Blank \(empty) of this command is empty.", .fill(blank: empty))]
        }
        let text = command.text(entered: state.entered)
        return [.echo(text)] + run(text, line: number, spectator: spectator)
    }

    /// The invariants that broke since an earlier state, lost documents, and a change of the scenario.
    func broken(since before: SessionState) -> [Effect] {
        (scenarioChanges == before.scenarioChanges ? [] : scenarioNotice) + lostDocuments(since: before)
            + zip(state.invariants.keeps, zip(before.invariants.broken, state.invariants.broken)).compactMap {
                keep, reasons in
                guard reasons.0 == nil, let now = reasons.1 else { return nil }
                return .broken(title: keep.title, reasons: now)
            }
    }

    func noSuch(_ noun: String, _ number: Int, of count: Int) -> Effect {
        let existing = count == 0 ? "no \(noun)s" : "only \(counted(count, noun))"
        return .refused("There is no \(noun) \(number): this step has \(existing).", .rereadStep)
    }
}

extension Array {
    /// The element that a learner means by a number, counted from 1; nil for any other number.
    package subscript(number number: Int) -> Element? { number >= 1 && number <= count ? self[number - 1] : nil }
}
