import LabEngine

/// Tests of a step's `file` blocks.
extension StepProof {
    /// No template may fail at the step's start or after a solution, and a solution must leave every file with a text.
    func files(after ends: [Session]) -> [ProofResult] {
        let atStart = entry.unhiddenFiles.map { result(of: $0, when: "at the step's start", mayBeAbsent: true) }
        return atStart
            + ends.flatMap(\.unhiddenFiles).map { result(of: $0, when: "after a solution", mayBeAbsent: false) }
    }

    private func result(of file: StepFile, when: String, mayBeAbsent: Bool) -> ProofResult {
        switch file.content {
        case .failed(let line, let reason):
            result(.file, file.name, line: line, failure: "The template fails \(when): \(reason)")
        case .absent(let reason) where !mayBeAbsent:
            result(.file, file.name, line: file.line, failure: "There is no file \(when): \(reason)")
        case .text, .absent: result(.file, file.name, line: file.line, failure: nil)
        }
    }
}

extension Session {
    /// For authors: why one of the step's templates fails in this state.
    var templateFailure: String? {
        for file in unhiddenFiles {
            guard case .failed(let line, let reason) = file.content else { continue }
            return "The template of \(file.name) then fails on line \(line): \(reason)"
        }
        return nil
    }
}
