/// Checks that every `${x}` names a declared variable, and that every variable is used.
enum VariableUse: LabRule {
    static func check(_ linted: LintedLab) {
        var reader = VariableUses(linted)
        reader.read()
        for variable in linted.lab.variables where !reader.used.contains(variable.name) {
            linted.findings.report(
                .variableUnused, at: variable.position, "The variable `\(variable.name)` is not used",
                "Use it as ${\(variable.name)}, or remove it")
        }
        checkDifference(linted)
    }

    /// Checks that `not: other` leaves at least one value, whatever the other variable's value is.
    private static func checkDifference(_ linted: LintedLab) {
        for variable in linted.lab.variables where variable.not != nil && variable.valueCount < 2 {
            linted.findings.report(
                .variableValue, at: variable.position,
                "`\(variable.name)` has only one value, so it cannot always differ from the other variable",
                "Give it at least two values")
        }
    }
}
