import Classroom
import Grading
import HTTPTypes
import Hummingbird
import LabEngine
import LabServer

/// The answers to one written question, in the order in which they are graded.
struct AnswerQueue {
    let target: LabAnswers
    let answers: [WrittenAnswer]
    /// The answer that the request names; by default the first one without a grade.
    let index: Int

    init(_ target: LabAnswers) throws {
        let request = target.request
        let question = request.context.parameters.get("question").flatMap { QuestionID($0) }
        let sorted = target.answers.filter { $0.key.question == question }
            .map { (alias: request.alias(of: $0), answer: $0) }.sorted { $0.alias < $1.alias }
        guard !sorted.isEmpty else { throw SiteError(.notFound, "This question has no answers to grade.") }
        (self.target, answers) = (target, sorted.map(\.answer))
        guard let alias = request.fields["answer"] else {
            index = sorted.firstIndex(where: \.answer.awaitsGrade) ?? 0
            return
        }
        guard let named = sorted.firstIndex(where: { $0.alias == alias }) else {
            throw SiteError(.notFound, "This answer no longer counts.")
        }
        index = named
    }

    var current: WrittenAnswer { answers[index] }

    /// The next other answer without a grade. After the last answer, the search continues with the first.
    var nextUngraded: WrittenAnswer? { (answers[(index + 1)...] + answers[..<index]).first(where: \.awaitsGrade) }
}

extension WrittenAnswer {
    /// Changes when the learner edits the answer, or somebody grades it.
    var storedValues: StoredValues {
        StoredValues(state: "\(key.digest) \(maxPoints) \(grade?.share ?? -1) \(grade?.comment ?? "")")
    }
}
