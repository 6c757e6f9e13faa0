import LabShell

extension StepProof {
    /// Tests that each block prints its expected output. Shell and fill blocks run in file order.
    func outputs() -> [ProofResult] {
        guard step.shells.contains(where: { $0.expectedOutput != nil }) else { return [] }
        var session = entry
        var results: [ProofResult] = []
        session.playEach(step.quizzes.filter(\.predict).map(Move.answer))
        for node in step.nodes {
            switch node {
            case .fill(let fill): session.playEach(fill.blanks.map(Move.fill))
            case .shell(let shell):
                let texts = shell.solution.flatMap { session.handle(.command($0)) }.compactMap(Self.text)
                guard let expected = shell.expectedOutput else { continue }
                let printed = texts.joined(separator: "\n")
                results.append(
                    result(
                        .output, "the output on line \(expected.line)", line: expected.line,
                        failure: expected.matches(printed) ? nil : "The actual output is:\n\(printed)"))
            default: break
            }
        }
        return results
    }

    private static func text(_ effect: Effect) -> String? {
        switch effect {
        case .output(let text, _): text
        case .error(let error, let source): error.rendered(source: source)
        case .failed(let text): text
        default: nil
        }
    }
}
