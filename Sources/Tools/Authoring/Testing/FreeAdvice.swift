import LabEngine
import LabFormat

/// What a failed check tells a learner who has not found the cause. It must be the same in every case.
struct FreeAdvice: Sendable, Hashable {
    let title: String
    let line: Int
    let noteLine: Int?
    let text: String
    /// The text without figures and the values of variables, which differ between learners.
    let pattern: String

    static func all(in verdicts: [Verdict], of session: Session) -> [FreeAdvice] {
        zip(session.step.checks, verdicts).compactMap { check, verdict in
            guard !verdict.holds, session.scenarioWarning == nil else { return nil }
            let text = verdict.reasons.compactMap(\.message).map(ProseLiteral.unquoted).joined(separator: " ")
            let values = Set(session.plan.variables.map(\.value))
            let words = text.split { !$0.isLetter && !$0.isNumber && $0 != "-" && $0 != "_" }
                .filter { !$0.contains(where: \.isNumber) && !values.contains(String($0)) }
            return FreeAdvice(
                title: check.title, line: check.line, noteLine: check.noteLine(for: .leak), text: text,
                pattern: words.joined(separator: " "))
        }
    }

    /// A warning for each check whose advice differs between two cases after the same commands.
    static func leaks(in results: [ProofResult]) -> [ProofResult] {
        var firstOfTest: [String: (advice: FreeAdvice, labCase: String?)] = [:]
        var leaks: [ProofResult] = []
        for result in results {
            for advice in result.freeAdvice where !leaks.contains(where: { $0.line == advice.line }) {
                let test = "\(result.kind) \(result.mode) \(result.line) \(advice.line)"
                let other = firstOfTest[test] ?? (advice: advice, labCase: result.labCase)
                firstOfTest[test] = other
                guard other.labCase != result.labCase, other.advice.pattern != advice.pattern else { continue }
                var leak = result
                leak.kind = .leak
                leak.subject = advice.title
                leak.line = advice.line
                leak.noteLine = advice.noteLine
                leak.failure = nil
                leak.warning =
                    "The advice reveals the case. It is \"\(advice.text)\" here, but \"\(other.advice.text)\" in "
                    + "`\(other.labCase ?? "")`. Put `//> if (!causeKnown)` with general advice first, or add `// leak ok: reason`."
                leaks.append(leak)
            }
        }
        return leaks
    }
}
