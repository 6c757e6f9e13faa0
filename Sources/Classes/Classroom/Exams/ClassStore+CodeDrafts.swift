import SQLDatabase
package import Storage

/// An attempt in an exam whose time is up, and whose editors may have text that has not run.
package struct UnrunEditors: Sendable {
    package let attempt: Int64
    package let learner: String
    let classID: ClassID
    let exam: String?
}

extension ClassStore {
    package func unrunEditors(now: Int64) throws(StoreError) -> [UnrunEditors] {
        let query = """
            SELECT attempt.id, attempt.learner, person, class, lab, cutoff
            FROM attempt JOIN class_attempt ON class_attempt.attempt = attempt.id
                JOIN learner ON learner.id = attempt.learner
            WHERE attempt.id IN (SELECT attempt FROM code_draft WHERE NOT is_tried) AND origin <> 'other'
            """
        return try progress.read { db in
            var schedules: [ClassID: Schedule] = [:]
            return try Row.fetchAll(db, sql: query).compactMap { row in
                let classID: ClassID = try row.decode(atIndex: 3)
                if schedules[classID] == nil, let labClass = try Self.labClass(id: classID, db) {
                    schedules[classID] = try Schedule(labClass, db)
                }
                guard let schedule = schedules[classID] else { return nil }
                let person: PersonID = try row.decode(atIndex: 2)
                let exam = schedule.assignments[try row.decode(String.self, atIndex: 4)]?.exam
                let sitting = exam.flatMap { schedule.exams[$0] }.map { ExamSitting($0, of: person, in: schedule) }
                let isRetaken = try row.decode(Int64?.self, atIndex: 5) != nil
                guard isRetaken || !(sitting?.isRunning(now: now) ?? false) else { return nil }
                return try UnrunEditors(
                    attempt: row.decode(atIndex: 0), learner: row.decode(atIndex: 1), classID: classID, exam: exam)
            }
        }
    }

    /// How many attempts of an exam may still get points for their editors.
    package func unrunEditors(in classID: ClassID, exam: String, now: Int64) throws(StoreError) -> Int {
        try unrunEditors(now: now).count { $0.classID == classID && $0.exam == exam }
    }
}
