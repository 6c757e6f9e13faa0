import LabFormat

/// A written answer never blocks its step, so it can also be saved or changed in any later step.
extension Session {
    mutating func write(_ text: String, for id: QuestionID) -> [Effect] {
        if let problem = refusal(toWrite: text, for: id) { return [.refused(problem, nil)] }
        if let index = reachedStep(asking: id), isNewVersion(text, of: id) {
            records[index].written[id, default: []].append(text)
        }
        return [.output("Written answer \(id) saved.")]
    }

    /// Nil if the text would be saved.
    package func refusal(toWrite text: String, for id: QuestionID) -> String? {
        guard reachedStep(asking: id) != nil else {
            return "There is no written answer \(id) in this step or an earlier one."
        }
        if let problem = WrittenQuestion.problem(inAnswer: text) { return problem }
        guard hasUsedAllVersions(of: id), isNewVersion(text, of: id) else { return nil }
        return "An answer can be saved \(WrittenQuestion.maxVersions) times. Your last version is kept."
    }

    package func hasUsedAllVersions(of id: QuestionID) -> Bool {
        reachedStep(asking: id).flatMap { records[$0].written[id]?.count } ?? 0 >= WrittenQuestion.maxVersions
    }

    /// Whether this step or an earlier one asks for a written answer.
    package var hasWrittenQuestions: Bool { plan.steps[...current].contains { !$0.writtenQuestions.isEmpty } }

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

    private func isNewVersion(_ text: String, of id: QuestionID) -> Bool {
        guard let last = writtenAnswer(to: id) else { return true }
        return !last.utf8.elementsEqual(text.utf8)
    }
}
