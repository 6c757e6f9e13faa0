import SQLDatabase
package import Storage

extension ClassStore {
    /// Ends a running sitting with the current second.
    package func handIn(_ sitting: ExamSitting, by person: PersonID) throws(StoreError) {
        let exam = sitting.exam
        let classID = sitting.classID
        try progress.write { db in
            guard let labClass = try Self.labClass(id: classID, db) else { return }
            let stored = ExamSitting(exam, of: person, in: try Schedule(labClass, db))
            // Inputs that were saved while this waited for the database must count.
            let now = WallTime.now()
            guard stored.isRunning(now: now), stored.stop == nil else { return }
            try Self.insert(ExamAdjustment(.handIn, made: now), for: person, inExam: exam.id, in: classID, db)
            let event = ExamEvent(exam: exam.id, person: person, text: "Handed in")
            try Self.add(event, by: nil, in: classID, clock: now, db)
            try DataStore.recordGradeChange(of: person, in: classID, db)
            try DataStore.markSchedulesChanged(of: classID, db)
        }
    }

    static func saveAdjustments(of new: Schedule, replacing old: Schedule, _ db: Database) throws {
        for exam in new.exams.keys {
            let before = old.examAdjustments[exam] ?? [:]
            let after = new.examAdjustments[exam] ?? [:]
            for undone in Set(before.values.joined()).subtracting(after.values.joined()) {
                try db.execute(sql: "DELETE FROM exam_adjustment WHERE id = ?", arguments: [undone.id])
            }
            for (person, adjustments) in after {
                for added in adjustments where added.id == .max {
                    try insert(added, for: person, inExam: exam, in: new.labClass.id, db)
                }
            }
        }
    }

    private static func insert(
        _ adjustment: ExamAdjustment, for person: PersonID?, inExam exam: String, in classID: ClassID, _ db: Database
    ) throws {
        try db.execute(
            sql: """
                INSERT INTO exam_adjustment (class, exam, person, kind, seconds, earliest_end, made)
                VALUES (?, ?, ?, ?, ?, ?, ?)
                """,
            arguments: [
                classID, exam, person, adjustment.kind.rawValue, adjustment.seconds, adjustment.earliestEnd,
                adjustment.made,
            ])
    }
}
