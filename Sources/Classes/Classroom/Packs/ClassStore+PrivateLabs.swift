import SQLDatabase
package import Storage

/// Uploaded labs are private: no class gets the uploads of another.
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
