import LabEngine

extension StepProof {
    /// Warns of each risk that a solution brings in, unless the step accepts it.
    func risks(of solution: ProofResult, after end: Session) -> [ProofResult] {
        guard solution.passed else { return [] }
        return end.risksOfStep.filter { $0.accepted == nil }.map { risk in
            let text = "\(risk.message) Change the solution, or add `accepts: { \(risk.id): REASON }` to the step."
            return result(.risk, "\(risk.id) of \(risk.subject)", line: solution.line, failure: text).asWarning
        }
    }
}
