package import LabEngine
import SQLDatabase
package import Storage

/// What staff have given for a written answer.
package struct AnswerGrade: Sendable, Hashable {
    /// One text of one learner. A changed answer has another key, and so no grade.
    package struct Key: Sendable, Hashable {
        package let person: PersonID
        package let lab: String
        package let question: QuestionID
        package let digest: String

        package init(person: PersonID, lab: String, question: QuestionID, digest: String) {
            (self.person, self.lab, self.question, self.digest) = (person, lab, question, digest)
        }
    }

    package static let maxCommentBytes = 2_000

    /// The fraction of the question's points, which can differ between editions.
    package let share: Double
    package let comment: String

    package init(share: Double, comment: String) { (self.share, self.comment) = (share, comment) }
}

extension ClassStore {
    /// Nil stands for all labs, or all people.
    package func answerGrades(
        in classID: ClassID, lab: String?, people: [PersonID]?
    ) throws(StoreError) -> [AnswerGrade.Key: AnswerGrade] {
        try progress.read { db in
            let query =
                "SELECT * FROM answer_grade WHERE class = ? AND \(db.dialect.isAmong("person", people))"
                + (lab == nil ? "" : " AND lab = ?2")
            var grades: [AnswerGrade.Key: AnswerGrade] = [:]
            for row in try Row.fetchAll(db, sql: query, arguments: [classID, lab]) {
                guard let question = QuestionID(try row.decode(String.self, forColumn: "question")) else { continue }
                let key = AnswerGrade.Key(
                    person: try row.decode(forColumn: "person"), lab: try row.decode(forColumn: "lab"),
                    question: question, digest: try row.decode(forColumn: "digest"))
                grades[key] = AnswerGrade(
                    share: try row.decode(forColumn: "share"), comment: try row.decode(forColumn: "comment"))
            }
            return grades
        }
    }

    package func setGrade(_ grade: AnswerGrade, of key: AnswerGrade.Key, in classID: ClassID) throws(StoreError) {
        try progress.write { db in
            try Self.replaceRow(
                in: "answer_grade",
                [
                    "class": classID, "person": key.person, "lab": key.lab, "question": key.question.description,
                    "digest": key.digest,
                ],
                with: ["share": grade.share, "comment": grade.comment], db)
            try DataStore.recordGradeChange(of: key.person, in: classID, db)
        }
    }
}
