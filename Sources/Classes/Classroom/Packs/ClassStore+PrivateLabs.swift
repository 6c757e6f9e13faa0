import SQLDatabase
package import Storage

/// Uploaded labs are private: a class that includes all labs does not get other classes' uploads.
extension ClassStore {
    /// Makes labs available to all classes again, because the server itself now has labs with these ids.
    package func publish(_ labs: some Sequence<String>) throws(StoreError) {
        let known = try progress.read { db in try String.fetchSet(db, sql: "SELECT lab FROM private_lab") }
        for lab in known.intersection(labs) {
            try progress.write { db in
                try db.execute(sql: "DELETE FROM private_lab WHERE lab = ?", arguments: [lab])
                try DataStore.markSchedulesChanged(db)
            }
        }
    }

    /// Whether a lab was uploaded to a class, and the server does not have it itself.
    package func isPrivate(lab: String) throws(StoreError) -> Bool {
        try progress.read { db in
            try Int.fetchOne(db, sql: "SELECT 1 FROM private_lab WHERE lab = ?", arguments: [lab]) != nil
        }
    }

    /// Whether another class has a pack with the lab, and does not hide it or treat it as an exam.
    package func isOpenElsewhere(lab: String, than classID: ClassID) throws(StoreError) -> Bool {
        let query = """
            SELECT class.* FROM pack JOIN pack_item ON pack = pack.id JOIN class ON class.id = pack.class
            WHERE kind = 'lab' AND item = ? AND state = 'current' AND pack.class <> ?
            """
        return try progress.read { db in
            try Row.fetchAll(db, sql: query, arguments: [lab, classID]).map { try Schedule(LabClass($0), db) }
                .contains {
                    !$0.hides(lab) && ($0.assignments[lab].map { !$0.isExam || $0.solutions == .open } ?? true)
                }
        }
    }

    static func hide(_ lab: String, in classID: ClassID, _ db: Database) throws {
        try db.execute(
            sql: "INSERT INTO hidden_lab (class, lab) VALUES (?, ?) ON CONFLICT DO NOTHING", arguments: [classID, lab])
    }

    static func uploadedLabs(in classID: ClassID, _ db: Database) throws -> Set<String> {
        try String.fetchSet(
            db, sql: "SELECT item FROM pack JOIN pack_item ON pack = id WHERE class = ? AND kind = 'lab'",
            arguments: [classID])
    }

    /// Forgets the ids that no pack has, unless somebody other than these people has worked on the lab.
    static func forgetUnusedPrivateLabs(deleting people: [Person], _ db: Database) throws {
        try db.execute(
            sql: """
                DELETE FROM private_lab WHERE lab NOT IN (SELECT item FROM pack_item WHERE kind = 'lab')
                AND NOT EXISTS (
                    SELECT 1 FROM attempt JOIN learner ON learner.id = attempt.learner
                    WHERE attempt.lab = private_lab.lab AND NOT \(db.dialect.isOneOf("person", people.map(\.id))))
                """)
    }
}
