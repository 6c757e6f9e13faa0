import LabEngine
import LabFormat
import LabShell
import ShellSyntax

/// Finds misspelt fields in checks.
extension StepProof {
    /// Warns of each field that a check has missed. `AdviceTest.settle` drops those that any case has found.
    func missingFields(in log: FieldLog) -> [ProofResult] {
        step.checks.flatMap { check in
            let missing = log.fields(of: check.script).missing.sorted { $0.key.id < $1.key.id }
            return missing.map { warning(of: $0.key, remedy: $0.value, in: check) }
        }
    }

    func foundFields(in log: FieldLog) -> [AdvicePart] {
        step.checks.flatMap { check in
            log.fields(of: check.script).found.map { AdvicePart(line: check.line, field: $0.id) }
        }
    }

    private func warning(of field: CheckedFields.Field, remedy: String, in check: CheckPlan) -> ProofResult {
        let lines = check.script.source.text.split(separator: "\n", omittingEmptySubsequences: false)
        // The read may be in a function of a setup.
        let offset = lines.firstIndex { $0.contains("." + field.name) }.map { $0 + 1 } ?? 0
        var result = result(.field, check.title, line: check.line + offset, failure: nil)
        let owner = field.method.map { "the result of `\($0)`" } ?? "its object"
        result.noteLine = check.noteLine(for: .field)
        result.unreachedAdvice = AdvicePart(line: check.line, field: field.id)
        result.warning =
            "This check reads `\(field.path)\(field.name)`, which \(owner) does not have. \(remedy) "
            + "If it is absent on purpose, add `// field ok: reason`."
        return result
    }
}

extension CheckedFields.Field {
    fileprivate var id: String { "\(method ?? "") \(path)\(name)" }
}
