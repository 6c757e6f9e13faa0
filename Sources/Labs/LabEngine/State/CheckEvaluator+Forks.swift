import LabShell
import ShellSyntax

extension CheckEvaluator {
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
        let numbers = run(script, measuring: plan.expressions).numbers
        return plan.quantity(from: numbers).flatMap { $0.value == nil ? nil : $0 }
    }

    private static func usesFork(_ expression: Expression) -> Bool {
        if case .identifier("fork") = expression.kind { return true }
        return expression.parts.contains(where: usesFork)
    }
}
