import BSON
import LabSandbox
import LabShell
import ShellSyntax

/// Evaluates the lab's checks and expressions on discarded copies of the sandbox.
struct CheckEvaluator {
    let shell: Shell
    let sandbox: Sandbox
    /// The sandbox at the start of the step.
    let start: Sandbox

    /// Which assertions of a check hold, and why others do not.
    struct Outcome {
        let holds: [Bool]
        /// Without assertions that are false only because of a value that an earlier reason names.
        let reasons: [Reason]
        let quantity: Quantity?
    }

    func outcome(of check: CheckPlan, measures: Bool = false) -> Outcome {
        let plan = measures ? check.quantity : nil
        let outcomes = CheckRun.evaluate(check.script, shell: shell, sandbox: sandbox, start: start)
        let reasons = outcomes.filter { !$0.holds && !$0.isConsequence }.map { outcome in
            Reason(
                assertion: outcome.source, findings: outcome.findings,
                message: outcome.authorMessage.isEmpty ? nil : outcome.authorMessage)
        }
        let quantity = plan?.quantity(from: plan?.expressions.map { number($0, after: check) } ?? [])
        return Outcome(holds: outcomes.map(\.holds), reasons: reasons, quantity: quantity)
    }

    func quantity(of check: CheckPlan) -> Quantity? {
        check.quantity == nil ? nil : outcome(of: check, measures: true).quantity
    }

    /// The value of an expression that may use the constants of a check.
    private func number(_ expression: Expression, after check: CheckPlan) -> Double? {
        var (shell, sandbox) = (shell, sandbox)
        for case .constant(let statement) in check.script.lines {
            _ = shell.run(SourceText(check.source).slice(statement.span), on: &sandbox, start: start, limits: .check)
        }
        let number = CheckRun.value(of: expression, shell: shell, sandbox: sandbox, start: start).value?.double
        return number?.isFinite == true ? number : nil
    }

    /// Why a keep is broken; empty while it holds.
    func reasons(of keep: CheckPlan) -> [Reason] { outcome(of: keep).reasons }

    /// The value of an expression; nil if it does not parse, fails, or is null.
    func value(_ expression: String) -> BSONValue? {
        guard case .success(let parsed) = Parser.expression(expression) else { return nil }
        let result = CheckRun.value(of: parsed, shell: shell, sandbox: sandbox, start: start)
        guard result.error == nil, let value = result.value, value != .undefined, value != .null else { return nil }
        return value
    }
}
