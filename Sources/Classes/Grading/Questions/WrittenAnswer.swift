package import Classroom
package import LabEngine
import Storage

/// A version of a learner's written answer.
package struct WrittenAnswer: Sendable, Hashable {
    enum Source: Sendable, Hashable {
        case attempt(Int64, JournalHeader, line: Int)
        case upload(text: String, logic: String, seed: Hex64)
    }

    package let key: AnswerGrade.Key
    let source: Source
    let clock: Int64
    /// What the question is worth in the edition in which it was answered.
    package let maxPoints: Int
    /// Less than 100 for a late answer, and 0 if it is too late to count.
    package fileprivate(set) var creditPercent = 100
    package fileprivate(set) var grade: AnswerGrade?

    /// Before any deduction for lateness.
    package var points: Double? { grade.map { $0.share * Double(maxPoints) } }
    package var awaitsGrade: Bool { grade == nil && creditPercent > 0 }
}

/// What a written question adds to a grade.
package struct WrittenCredit: Sendable, Hashable {
    package let question: QuestionID
    package let maxPoints: Int
    package let answer: WrittenAnswer?

    package var points: Double { (answer?.grade?.share ?? 0) * Double(maxPoints * (answer?.creditPercent ?? 0)) / 100 }
}

extension WrittenAnswer {
    /// For each question, the last version among those with the most credit, in any attempt that counts. So staff grade
    /// one text per learner, and neither starting over nor a late edit loses an answer.
    static func counting(
        in candidates: [(GradeCandidate, Cutoffs)], latePercent: Int, ended: Int64?,
        grades: [AnswerGrade.Key: AnswerGrade]
    ) -> [QuestionID: WrittenAnswer] {
        var answers: [QuestionID: WrittenAnswer] = [:]
        for (candidate, cutoffs) in candidates {
            for var answer in candidate.answers where answer.clock <= ended ?? .max {
                if answer.clock > cutoffs.due ?? .max {
                    answer.creditPercent = answer.clock > cutoffs.closes ?? .max ? 0 : latePercent
                }
                let rival = answers[answer.key.question] ?? answer
                guard (answer.creditPercent, answer.clock) >= (rival.creditPercent, rival.clock) else { continue }
                answer.grade = grades[answer.key]
                answers[answer.key.question] = answer
            }
        }
        return answers
    }
}

extension GradeCandidate {
    mutating func addAnswers(of work: MemberAttempt) {
        let header = work.attempt.header
        for version in work.status.written {
            guard let points = writtenPoints[version.question] else { continue }
            answers.append(
                WrittenAnswer(
                    key: .init(
                        person: work.person, lab: header.lab, question: version.question, digest: version.digest),
                    source: .attempt(work.attempt.id, header, line: version.line), clock: version.clock ?? .min,
                    maxPoints: points))
        }
    }

    mutating func addAnswers(_ work: WrittenWork?, of upload: Upload) {
        guard let work, let person = upload.person, let lab = upload.result?.lab else { return }
        for question in work.questions where question.of > 0 {
            writtenPoints[question.id] = question.of
            answers += question.versions.map { version in
                let digest = AttemptStatus.Written.digest(of: version.text)
                return WrittenAnswer(
                    key: .init(person: person, lab: lab, question: question.id, digest: digest),
                    source: .upload(text: version.text, logic: work.logic, seed: work.seed),
                    clock: version.clock ?? .min,
                    maxPoints: question.of)
            }
        }
    }
}

extension UploadResult {
    /// What the written questions of its best attempt are worth.
    var writtenPoints: [Int] { attempts.first?.written?.questions.map(\.of) ?? [] }
}
