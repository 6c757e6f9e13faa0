package import Classroom
package import LabEngine
package import LabFormat
import LabLibrary
package import Storage

/// The first answers of a class to a question with options.
package struct QuizResult: Sendable {
    package let id: QuestionID
    package let quiz: QuizBlock
    /// In file order, each with the number of learners who chose it, and of those for whom it was right.
    package fileprivate(set) var options: [(option: QuizBlock.Option, count: Int, rightCount: Int)]
    package fileprivate(set) var rightCount = 0
    fileprivate var people: Set<PersonID> = []

    package var answerCount: Int { people.count }

    /// Ignores a learner's later answers, and one with an option or a case that the question no longer has.
    fileprivate mutating func add(_ chosen: [QuizBlock.Option], by person: PersonID, inCase id: String?) {
        let right: [Int] = options.indices.filter { index in
            options[index].option.right || options[index].option.rightIn.contains { $0.name == id }
        }
        let indices = options.indices.filter { index in chosen.contains { $0.text == options[index].option.text } }
        guard !right.isEmpty, indices.count == chosen.count, people.insert(person).inserted else { return }
        for index in indices { options[index].count += 1 }
        for index in indices where right.contains(index) { options[index].rightCount += 1 }
        if indices == right { rightCount += 1 }
    }
}

extension ClassGrader {
    /// In file order. Nothing is replayed.
    ///
    /// - Parameter attempts: Those on this lab, oldest first.
    package func quizResults(of lab: Lab, attempts: [MemberAttempt]) throws(StoreError) -> [QuizResult] {
        var results: [QuizResult] = []
        for (position, step) in zip(1..., lab.steps) {
            for (number, versions) in zip(1..., step.questions) {
                for quiz in versions {
                    guard case .options(let options) = quiz.response else { continue }
                    let id = QuestionID(step: position, number: number)
                    results.append(QuizResult(id: id, quiz: quiz, options: options.map { ($0, 0, 0) }))
                }
            }
        }
        let logic = LabDigest.logic(lab)
        var mappings: [String: StepMapping] = [:]
        for work in attempts where work.isGradedWork && work.isInClass {
            let header = work.attempt.header
            guard let played = try rules.isInEdition(logic, header) ? lab : rules.playedLab(header) else { continue }
            let mapping: StepMapping = mappings[header.logic] ?? StepMapping(from: played, to: lab)
            mappings[header.logic] = mapping
            for (old, chosen) in work.status.choices.compactMap({ $0.resolved(in: played, header) }) {
                // Another edition may have a different question in this place.
                let ask = played.steps[old.step - 1].quizzes(inCase: header.labCase)[old.number - 1].ask
                guard let id = mapping.place(of: old),
                    let quiz = lab.steps[id.step - 1].quizzes(inCase: header.labCase).dropFirst(id.number - 1).first,
                    quiz.ask == ask, let index = results.firstIndex(where: { $0.quiz.line == quiz.line })
                else { continue }
                results[index].add(chosen, by: work.person, inCase: header.labCase)
            }
        }
        return results
    }
}
