import LabEngine
import LabFormat
import ShellSyntax

extension StepProof {
    /// Evaluates each claim on a copy of the step's start. Claims are not in the plan, so no front end can show them.
    func claims() -> [ProofResult] {
        (block?.claims ?? []).map { claim in
            let title = entry.plan.values.text(claim.title)
            switch CheckScript.parse(entry.plan.values.shell(claim.source.text)) {
            case .failure(let error): return result(.claim, title, line: claim.line, failure: error.text)
            case .success(let script):
                let failure = TaskFailure(script, atLine: claim.line, in: entry)
                return result(
                    .claim, title, line: failure?.line ?? claim.line,
                    failure: failure.map { "The claim is false (\($0.text))" })
            }
        }
    }
}
