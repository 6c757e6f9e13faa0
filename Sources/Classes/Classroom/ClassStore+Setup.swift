import LabEngine
import SQLDatabase
package import Storage

extension ClassStore {
    /// Prepares a store for a server, and returns its first administrator.
    ///
    /// The first time, this also adds a class that is open to everybody, with the learners who are already there.
    @discardableResult
    package func setUp(clock: Int64) throws(StoreError) -> Person {
        try progress.write { db in
            let first = "SELECT * FROM learner WHERE administrator ORDER BY since, person LIMIT 1"
            if let row = try Row.fetchOne(db, sql: first) { return try Person(row) }
            if try Int.fetchOne(db, sql: "SELECT COUNT(*) FROM class") == 0 {
                let labClass = try Self.addClass(named: "My class", admission: .open, clock: clock, db)
                try db.execute(
                    sql: """
                        INSERT INTO member (class, person, role, joined) SELECT ?, person, ?, since FROM learner WHERE name <> ?
                        """,
                    arguments: [labClass.id, Role.learner.rawValue, SessionIdentity.unnamed])
                try DataStore.adoptAttempts(where: "class.id = ?", labClass.id, db)
            }
            var person = try DataStore.addPerson(named: "Instructor", clock: clock, db)
            try db.execute(sql: "UPDATE learner SET administrator = TRUE WHERE person = ?", arguments: [person.id])
            person.isAdministrator = true
            return person
        }
    }
}
