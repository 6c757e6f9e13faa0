import LabFormat

/// The written answers in a submission. It has no model answers, because learners may get to see it.
package struct WrittenWork: Sendable, Hashable, Codable {
    package struct Question: Sendable, Hashable, Codable {
        package let id: QuestionID
        /// What it is worth in a class.
        package let of: Int
        /// Oldest first.
        package var versions: [Version] = []
    }

    package struct Version: Sendable, Hashable, Codable {
        package let clock: Int64?
        package let text: String
    }

    /// The edition and the seed, which determine the questions' texts.
    package let logic: String
    package let seed: Hex64
    package private(set) var questions: [Question]

    /// Nil if the session's steps have no written questions.
    init?(_ session: Session) {
        questions = session.plan.steps.flatMap(\.writtenQuestions).map { Question(id: $0.id, of: $0.block.points) }
        guard !questions.isEmpty else { return nil }
        (logic, seed) = (LabDigest.logic(session.plan.lab), session.journal.header.seed)
        for line in session.journal.lines {
            guard case .write(let id, let text) = line.input, let index = questions.firstIndex(where: { $0.id == id })
            else { continue }
            // A line of an earlier behaviour can claim to have been accepted, so the replay decides.
            let accepted = session.records.lazy.compactMap { $0.written[id] }.first ?? []
            let next: String? = accepted.dropFirst(questions[index].versions.count).first
            if line.record.refused != true, next?.utf8.elementsEqual(text.utf8) == true {
                questions[index].versions.append(Version(clock: line.clock, text: text))
            }
        }
    }

    /// Moves each answer to the question of `lab` that has its text.
    ///
    /// - Parameter asked: The `askDigests` of the edition in which the answers were written.
    func following(_ asked: [String: String], in lab: Lab) -> WrittenWork {
        let present = lab.askDigests
        var work = self
        for (index, question) in questions.enumerated() {
            let before = asked[question.id.description]
            let after = present[question.id.description]
            guard before != after else { continue }
            if let source = questions.first(where: { asked[$0.id.description] == after }) {
                work.questions[index].versions = source.versions
            } else if let before, present.values.contains(before) {
                work.questions[index].versions = []
            }
        }
        return work
    }
}
