import SQLDatabase

extension DataStore {
    /// Whether a learner has yet to enter the current start code of an exam.
    ///
    /// Only their first attempt needs it, or the first of a retake, because that one starts the clock.
    package func lacksStartCode(_ learner: String, lab: String, in scope: AttemptScope) throws(StoreError) -> Bool {
        try read { db in try Self.lacksStartCode(learner, lab: lab, in: scope, db) }
    }

    static func lacksStartCode(_ learner: String, lab: String, in scope: AttemptScope, _ db: Database) throws -> Bool {
        guard scope.origin == .exam else { return false }
        let query = """
            SELECT 1 FROM assignment JOIN member USING (class) JOIN learner USING (person)
            WHERE class = ? AND lab = ? AND learner.id = ? AND start_code <> COALESCE(entered_code, '')
            """
        guard try Int.fetchOne(db, sql: query, arguments: [scope.classID, lab, learner]) != nil else { return false }
        return try attempts(of: learner, lab: lab, in: scope, db).isEmpty
    }
}
