package import BSON
import LabFormat
import LabSandbox
package import LabShell
package import ShellSyntax
import SimKernel

/// Why an expression of the lab has no value.
package struct EvaluationError: Error, Sendable {
    package let message: String
}

/// Evaluates the lab's checks and expressions on discarded copies of the sandbox.
package struct CheckEvaluator {
    private var shellBox: CopyOnWrite<Shell>
    private let sandboxBox: CopyOnWrite<Sandbox>
    private let startBox: CopyOnWrite<Sandbox>
    var knowsCause: Bool
    /// The variables to replace in the expressions of texts.
    var variables = Substitution.empty
    var numberStyle = NumberStyle.point

    /// - Parameter start: The sandbox at the start of the step.
    init(
        shell: CopyOnWrite<Shell>, sandbox: CopyOnWrite<Sandbox>, start: CopyOnWrite<Sandbox>, knowsCause: Bool = false
    ) {
        shellBox = shell
        sandboxBox = sandbox
        startBox = start
        self.knowsCause = knowsCause
    }

    mutating func forbidForks() { shellBox.value.allowsForks = false }

    mutating func provide(_ name: String, as value: BSONValue) { shellBox.value.provide(name, as: value) }

    /// Which assertions of a check hold, and why others do not.
    package struct Outcome {
        package let holds: [Bool]
        /// Omits assertions that are false only because of a value that an earlier reason names.
        let reasons: [Reason]
        let quantity: Quantity?
        /// The reason of the first false assertion, if it was asked for.
        let firstReason: Reason?
    }

    /// - Parameter measures: Whether to evaluate the check's quantity in the same run.
    /// - Parameter explains: False leaves out the reasons, whose values are slow to find, unless the quantity is met.
    /// - Parameter advises: Whether to find the first advice even so.
    package func outcome(
        of check: CheckPlan, measures: Bool = false, explains: Bool = true, advises: Bool = false,
        tracker: RunTracker? = nil
    ) -> Outcome {
        let plan = measures ? check.quantity : nil
        let prelude = explains || advises ? CheckPrelude() : nil
        let result = run(check.script, measuring: plan?.expressions ?? [], tracker: tracker, prelude: prelude)
        let quantity: Quantity? = plan?.quantity(from: result.numbers)
        let explains: Bool = explains || quantity?.isMet == true
        let failures = zip(check.script.assertions, result.outcomes).filter { !$1.holds && !$1.isConsequence }
        let reasons = failures.prefix(explains ? .max : advises ? 1 : 0).map {
            reason(for: $0, $1, of: check, after: prelude)
        }
        return Outcome(
            holds: result.outcomes.map(\.holds), reasons: explains ? reasons : [], quantity: quantity,
            firstReason: reasons.first)
    }

    private func reason(
        for assertion: CheckScript.Assertion, _ outcome: AssertionOutcome, of check: CheckPlan,
        after prelude: CheckPrelude?
    ) -> Reason {
        let chosen = CheckRun.choose(
            from: assertion.advice, of: check.script, shell: shellBox.value, sandbox: sandboxBox.value,
            start: startBox.value, knowsCause: knowsCause, prelude: prelude, expressions: expressions(in:))
        // Advice without a condition describes a false assertion, and an outage says nothing about that.
        let isConditional = assertion.advice.contains { $0.line == chosen.line && $0.condition != nil }
        if check.holdsFromStart, !check.isSecret, !isConditional, let error = outcome.outage {
            let message = "The database did not answer this check. " + ProseLiteral.quoted(error)
            return Reason(assertion: outcome.source, message: message)
        }
        let text = chosen.text.map { filled($0, known: chosen.values) }
        let advice = text?.markdown
        var reason =
            check.isSecret
            ? Reason(notes: advice == nil ? ["not done yet"] : [], message: advice)
            : Reason(
                assertion: outcome.source, details: outcome.findings, message: advice, isUndefined: outcome.isUndefined)
        reason.skippedConditions = chosen.skipped
        reason.adviceLine = chosen.line
        reason.adviceValues = text?.values ?? []
        return reason
    }

    package func fieldReads(of check: CheckPlan) -> [Int: FieldReads] {
        CheckRun.fieldReads(
            of: check.script, shell: shellBox.value, sandbox: sandboxBox.value, start: startBox.value,
            knowsCause: knowsCause)
    }

    func quantity(of check: CheckPlan) -> Quantity? {
        guard let plan = check.quantity else { return nil }
        return plan.quantity(from: numbers(plan.expressions, after: check.script))
    }

    private func numbers(_ expressions: [Expression], after script: CheckScript) -> [Double?] {
        run(script.prefix(neededBy: expressions), measuring: expressions).numbers
    }

    package func run(
        _ script: CheckScript, measuring expressions: [Expression] = [], listsConstants: Bool = false,
        tracker: RunTracker? = nil, prelude: CheckPrelude? = nil
    ) -> CheckResult {
        CheckRun.evaluate(
            script, measuring: expressions, shell: shellBox.value, sandbox: sandboxBox.value, start: startBox.value,
            listsConstants: listsConstants, tracker: tracker, prelude: prelude)
    }

    func replay(_ run: TimedRun, of check: CheckPlan, sampler: @escaping (Micros) -> WaitSampler?) -> Sandbox? {
        CheckRun.replay(
            run, of: check.script, shell: shellBox.value, sandbox: sandboxBox.value, start: startBox.value,
            sampler: sampler)
    }

    /// Why a keep is broken; empty while it holds.
    func reasons(of keep: CheckPlan) -> [Reason] { outcome(of: keep).reasons }

    /// The value of an expression; nil if it does not parse, fails, or is null.
    package func value(_ expression: String) -> BSONValue? { try? result(expression).get() }

    func result(_ expression: String, isGenerated: Bool = false) -> Result<BSONValue, EvaluationError> {
        Parser.expression(expression, isGenerated: isGenerated).mapError { EvaluationError(message: $0.text) }.flatMap {
            parsed in
            let result = CheckRun.value(
                of: parsed, shell: shellBox.value, sandbox: sandboxBox.value, start: startBox.value)
            if let error = result.error { return .failure(EvaluationError(message: error.text)) }
            guard let value = result.value, value != .undefined, value != .null else {
                return .failure(
                    EvaluationError(message: "Its value is \(result.value == .null ? "null" : "undefined")."))
            }
            return .success(value)
        }
    }

    /// The quantity of a check that runs an experiment in a `fork`, if it has a value without that experiment.
    ///
    /// Repeating the experiment for each frame of a playback would take seconds.
    func quantityWithoutForks(of check: CheckPlan) -> Quantity? {
        guard let plan = check.quantity else { return nil }
        var script: CheckScript = check.script
        script.lines.removeAll { line in
            switch line {
            case .constant(let statement): statement.parts.contains(where: Self.usesFork)
            case .assertion(let assertion): Self.usesFork(assertion.expression)
            case .action: false
            }
        }
        guard script.lines.count < check.script.lines.count else { return nil }
        let numbers: [Double?] = numbers(plan.expressions, after: script)
        return plan.quantity(from: numbers).flatMap { $0.value == nil ? nil : $0 }
    }

    private static func usesFork(_ expression: Expression) -> Bool {
        if case .identifier("fork") = expression.kind { return true }
        return expression.parts.contains(where: usesFork)
    }
}
