import ShellSyntax

/// Checks that a quantity has a limit, and that it is the one that its check applies.
enum QuantityLimit {
    /// - Parameter values: The variables' values, as they were replaced in `script`.
    static func check(_ quantity: QuantityBlock, of script: CheckScript, values: Substitution, _ findings: Findings) {
        let value = values.shell(quantity.value.text)
        guard let written = quantity.limit else {
            guard script.impliedLimit(of: value) == nil else { return }
            return findings.report(
                .quantityLimit, atLine: quantity.line,
                "This `quantity` block has no limit, and its check does not compare the same value exactly once with `>=`, `<=` or `== 0`",
                "Add `atLeast: ...` or `atMost: ...`")
        }
        let implied = script.impliedLimit(of: value)
        let limits = script.limits(of: value).filter { $0.isMinimum == written.isMinimum }
        let text = values.shell(written.expression.text).trimmed
        guard let applied = limits.last ?? implied, !limits.contains(where: { $0.agrees(with: text) }) else { return }
        findings.report(
            Rule.quantityLimit.asWarning, at: written.expression.offset,
            "This limit differs from the check's \(applied.isMinimum ? "lower" : "upper") limit, `\(applied.source)`",
            implied == nil ? "Make them equal" : "Remove it to use the check's")
    }
}
