import SQLDatabase
package import Storage

extension ClassStore {
    /// Stores the maximum of an assignment unless it has one, and returns the one that applies.
    package func storeMaximum(_ points: Double, of lab: String, in classID: ClassID) throws(StoreError) -> Double {
        let arguments: StatementArguments = ["class": classID, "lab": lab, "points": points]
        return try progress.write { db in
            try db.execute(
                sql:
                    "UPDATE assignment SET max_points = :points WHERE class = :class AND lab = :lab AND max_points IS NULL",
                arguments: arguments)
            try DataStore.markSchedulesChanged(of: classID, db)
            let query = "SELECT max_points FROM assignment WHERE class = :class AND lab = :lab"
            return try Double.fetchOne(db, sql: query, arguments: arguments) ?? points
        }
    }

    /// The classes with work or uploads that have no stored maximum at all, as after an upgrade.
    package func classesWithoutMaximums() throws(StoreError) -> [LabClass] {
        let query = """
            SELECT * FROM class WHERE id NOT IN (SELECT class FROM assignment WHERE max_points IS NOT NULL)
                AND id IN (SELECT class FROM class_attempt UNION SELECT class FROM upload)
            """
        return try progress.read { try Row.fetchAll($0, sql: query).map(LabClass.init) }
    }
}
