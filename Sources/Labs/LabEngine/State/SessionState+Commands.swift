import BSON
import CloudPlatform
import LabSandbox
import LabShell
import QueryLanguage
import ShardCluster
import ShellSyntax
import SimKernel

extension SessionState {
    /// Runs a line in the learner's shell; the step's invariants are evaluated after every virtual second and at the end.
    ///
    /// `ran` is false if the line does not parse, so that nothing has changed. After an effect that `undoesInput`, the
    /// caller must restore the earlier state.
    mutating func run(
        _ text: String, stepStart: SessionState, spectator: Spectator? = nil
    ) -> (effects: [Effect], ran: Bool) {
        if case .failure(let error) = shell.parse(text, for: sandbox) {
            return ([Self.effect(of: error, in: text)], false)
        }
        shell.random.separate()
        let result = monitored(text, stepStart: stepStart, spectator: spectator)
        if shell.testResult != checker.testResult { checker.testResult = shell.testResult }
        if result.error?.undoesInput != true { evaluateInvariants(stepStart: stepStart) }
        var effects: [Effect] = result.outputs.isEmpty ? [] : [.output(result.text, brief: result.brief)]
        if let error = result.error { effects.append(Self.effect(of: error, in: text)) }
        return (effects, true)
    }

    /// Suggests the colon command if a line such as `undo 2` only lacks its colon.
    private static func effect(of error: ShellError, in text: String) -> Effect {
        var error = error.withHint(for: text)
        let words = text.split(whereSeparator: \.isWhitespace)
        if let first = words.first, (TypedLine.inputWords + TypedLine.viewWords).contains(String(first)),
            !text.contains(where: { "=({".contains($0) })
        {
            error.remedy = "Did you mean :\(words.joined(separator: " "))?"
        }
        if error.remedy.isEmpty, error.isCausedByExtendedJSON {
            error.remedy = "Wrap pasted Extended JSON in EJSON.deserialize(...), or see help(\"import\")."
            error.hint = nil
        }
        return .error(error, source: text)
    }

    private mutating func monitored(
        _ text: String, stepStart: SessionState, spectator: Spectator?
    ) -> ShellResult {
        guard !invariants.isIdle else {
            return shellBox.value.run(text, on: &sandboxBox.value, start: stepStart.sandbox, spectator: spectator)
        }
        var invariants = invariants
        let knowsCause = historyBox.value.knowsCause
        let (checker, start) = (checkerBox, stepStart.sandboxBox)
        let result = shellBox.value.run(text, on: &sandboxBox.value, start: stepStart.sandbox, spectator: spectator) {
            sandbox in
            let evaluator = CheckEvaluator(
                shell: checker, sandbox: CopyOnWrite(copy sandbox), start: start, knowsCause: knowsCause)
            invariants.evaluate(evaluator.reasons)
        }
        self.invariants = invariants
        return result
    }

    /// Evaluates the invariants in the present state.
    mutating func evaluateInvariants(stepStart: SessionState) {
        guard !invariants.isIdle else { return }
        invariants.evaluate(evaluator(stepStart).reasons)
    }

    /// Writes a file to the sandbox.
    mutating func put(file: String, text: String) throws(CommandError) {
        _ = try sandbox.call("files.put", [.string(file), .string(text)])
    }
}
