import LabFormat
import LabShell

/// A written answer never blocks its step, so it can also be saved or changed in any later step.
extension Session {
    mutating func write(_ text: String, for id: QuestionID) -> [Effect] {
        guard let index = reachedStep(asking: id) else {
            return [.refused("There is no written answer \(id) in this step or an earlier one.", nil)]
        }
        let versions = records[index].written[id] ?? []
        if let problem = Self.problem(inAnswer: text) { return [.refused(problem, nil)] }
        if text != versions.last {
            guard versions.count < WrittenQuestion.maxVersions else {
                return [.refused("An answer can be saved \(versions.count) times. Your last version is kept.", nil)]
            }
            records[index].written[id] = versions + [text]
        }
        return [.output("Written answer \(id) saved.")]
    }

    package func writtenAnswer(to id: QuestionID) -> String? {
        reachedStep(asking: id).flatMap { records[$0].written[id]?.last }
    }

    /// The written questions of a step that have no answer.
    package func unwritten(in step: StepPlan) -> [WrittenQuestion] {
        plan.mode.counts ? step.writtenQuestions.filter { writtenAnswer(to: $0.id) == nil } : []
    }

    private func reachedStep(asking id: QuestionID) -> Int? {
        plan.steps[...current].firstIndex { $0.writtenQuestions.contains { $0.id == id } }
    }

    private static func problem(inAnswer text: String) -> String? {
        let (bytes, limit) = (text.utf8.count, WrittenQuestion.maxAnswerBytes)
        if bytes > limit { return "This answer has \(bytes) bytes, and the limit is \(limit). Shorten it." }
        let hasControls = text.unicodeScalars.contains { $0 < " " && $0 != "\n" && $0 != "\t" }
        if hasControls || CombiningMarks.exceedLimit(in: text) {
            return "This answer has control characters or too many combining marks. Remove them."
        }
        return text.trimmed.isEmpty ? "Write an answer first." : nil
    }
}
