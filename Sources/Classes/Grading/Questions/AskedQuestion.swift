import Classroom
import Hashing
package import LabEngine
package import LabFormat
import Storage

/// The question that a written answer belongs to, in whichever edition it was answered.
package struct AskedQuestion: Sendable {
    /// Its place in the lab as it is now, or else in the edition that had it.
    package let id: QuestionID
    /// Identifies it in URLs. It is `id`, unless the lab no longer has the question.
    package let name: String
    /// As its learners saw it, apart from corrections to its text. Nil if their edition is lost.
    package let block: WrittenBlock?
    private let lab: Lab

    /// - Parameter played: The edition in which it has this id; nil if that is lost.
    init(_ id: QuestionID, in played: Lab?, current: Lab) {
        lab = played ?? current
        block = lab.writtenQuestions.first { $0.id == id }?.block
        let moved: QuestionID? = StepMapping(from: lab, to: current).writtenQuestion(id)
        let step: String = block == nil ? "\(id.step)" : lab.steps[id.step - 1].id
        self.id = moved ?? id
        name = moved?.description ?? "\(SHA256Text.of(step).prefix(8))-\(id.number)"
    }

    /// The questions of a lab, and those of earlier editions that have answers.
    package static func all(in lab: Lab, and answered: [AskedQuestion]) -> [AskedQuestion] {
        let own = lab.writtenQuestions.map { AskedQuestion($0.id, in: lab, current: lab) }
        return Dictionary((own + answered).map { ($0.name, $0) }) { first, _ in first }.values.sorted {
            ($0.isRemoved ? 1 : 0, $0.id, $0.name) < ($1.isRemoved ? 1 : 0, $1.id, $1.name)
        }
    }

    package var isRemoved: Bool { name != id.description }

    /// The values of the variables that an answer's learner had.
    package func values(of answer: WrittenAnswer) -> Substitution {
        switch answer.source {
        case .attempt(_, let header): lab.values(seed: header.seed.value)
        case .upload(_, _, _, let seed): lab.values(seed: seed.value)
        }
    }

    func ask(of answer: WrittenAnswer) -> String { block.map { values(of: answer).text($0.ask) } ?? "" }
}

extension ClassGrader {
    /// Pairs answers with their questions.
    ///
    /// - Parameter current: Their lab as it is now.
    package func questions(of answers: [WrittenAnswer], in current: Lab) throws -> [(
        question: AskedQuestion, answer: WrittenAnswer
    )] {
        let logic: String = LabDigest.logic(current)
        var known: [String: AskedQuestion] = [:]
        return try answers.map { answer in
            let (edition, played): (String, () throws -> Lab?) =
                switch answer.source {
                case .attempt(_, let header): (header.logic, { try rules.playedLab(header) })
                case .upload(_, _, let hash, _):
                    (
                        hash,
                        {
                            try rules.knownLab(current.id, logic: hash)
                                ?? classes.progress.texts(logic: hash, withFiles: false)?.edition?.lab
                        }
                    )
                }
            let key = "\(edition) \(answer.key.question)"
            let question: AskedQuestion =
                try known[key]
                ?? AskedQuestion(answer.key.question, in: edition == logic ? current : played(), current: current)
            known[key] = question
            return (question, answer)
        }
    }
}
