import SQLDatabase
package import Storage

/// A demonstration shows the solutions but stores no attempt, so the first time that it is opened is recorded.
extension ClassStore {
    package func recordDemo(of lab: String, by person: PersonID, clock: Int64) throws(StoreError) {
        let arguments: StatementArguments = ["person": person, "lab": lab, "clock": clock]
        let query = "SELECT 1 FROM demo_view WHERE person = :person AND lab = :lab"
        guard try progress.read({ try Int.fetchOne($0, sql: query, arguments: arguments) }) == nil else { return }
        try progress.write(.concurrent) { db in
            try db.execute(
                sql: """
                    INSERT INTO demo_view (person, lab, watched)
                    SELECT person, :lab, :clock FROM learner WHERE person = :person ON CONFLICT DO NOTHING
                    """,
                arguments: arguments)
        }
    }

    /// When each member first opened the demonstration of each lab.
    package func demoViews(in classID: ClassID, people: [PersonID]?) throws(StoreError) -> [PersonID: [String:
        Int64]]
    {
        try progress.read { db in
            let query = """
                SELECT person, lab, watched FROM member JOIN demo_view USING (person)
                WHERE class = ? AND \(db.dialect.isAmong("person", people))
                """
            var views: [PersonID: [String: Int64]] = [:]
            for row in try Row.fetchAll(db, sql: query, arguments: [classID]) {
                let (person, lab): (PersonID, String) = (try row.decode(atIndex: 0), try row.decode(atIndex: 1))
                views[person, default: [:]][lab] = try row.decode(Int64.self, atIndex: 2)
            }
            return views
        }
    }
}
