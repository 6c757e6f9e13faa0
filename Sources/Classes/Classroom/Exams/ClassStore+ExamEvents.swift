import SQLDatabase
package import Storage

/// A line of an exam's timeline that no journal has.
package struct ExamEvent: Sendable, Hashable {
    let exam: String
    /// Nil if it concerns everybody.
    let person: PersonID?
    let text: String

    package init(exam: String, person: PersonID?, text: String) {
        self.exam = exam
        self.person = person
        self.text = text
    }
}

extension ClassStore {
    /// Limits the lines that a learner can cause.
    private static let maxLateInputs = 20

    package func add(_ events: [ExamEvent], by author: PersonID, in classID: ClassID, clock: Int64) throws(StoreError) {
        try progress.write { db in
            for event in events { try Self.add(event, by: author, in: classID, clock: clock, db) }
        }
    }

    package func recordLateInput(of person: PersonID, in sitting: ExamSitting, clock: Int64) throws(StoreError) {
        let query = "SELECT COUNT(*) FROM exam_event WHERE person = ? AND exam = ? AND happened > ?"
        let count = try progress.read {
            try Int.fetchOne($0, sql: query, arguments: [person, sitting.exam.id, sitting.end])
        }
        guard count ?? 0 < Self.maxLateInputs else { return }
        let event = ExamEvent(
            exam: sitting.exam.id, person: person, text: "An input was refused, because the time was up")
        try progress.write(.concurrent) { try Self.add(event, by: nil, in: sitting.classID, clock: clock, $0) }
    }

    /// The events of a person and those that concern everybody, oldest first.
    package func events(inExam exam: String, of person: PersonID, in classID: ClassID) throws(StoreError)
        -> [(time: Int64, text: String, author: String?)]
    {
        let query = """
            SELECT happened, text, name FROM exam_event LEFT JOIN learner ON learner.person = author
            WHERE class = ? AND exam = ? AND (exam_event.person IS NULL OR exam_event.person = ?) ORDER BY exam_event.id
            """
        return try progress.read { db in
            try Row.fetchAll(db, sql: query, arguments: [classID, exam, person]).map {
                (try $0.decode(atIndex: 0), try $0.decode(atIndex: 1), try $0.decode(atIndex: 2))
            }
        }
    }

    static func add(_ event: ExamEvent, by author: PersonID?, in classID: ClassID, clock: Int64, _ db: Database) throws
    {
        try db.execute(
            sql: "INSERT INTO exam_event (class, exam, person, happened, author, text) VALUES (?, ?, ?, ?, ?, ?)",
            arguments: [classID, event.exam, event.person, clock, author, event.text])
    }
}
