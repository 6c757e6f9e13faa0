import SQLDatabase
package import Storage

/// Earlier releases had classes with all labs. Such a class keeps those that the server has at its first start.
extension ClassStore {
    /// The classes that still need `assignImplicitly`.
    package func classesWithAllLabs() throws(StoreError) -> [ClassID] {
        try progress.read { try ClassID.fetchAll($0, sql: "SELECT id FROM class WHERE has_all_labs") }
    }

    /// Adds assignments with the default rules; see `Assignment.isImplicit`. Existing ones stay as they are.
    package func assignImplicitly(_ labs: [String], to classID: ClassID) throws(StoreError) {
        try progress.write { db in
            for lab in labs {
                try db.execute(
                    sql: """
                        INSERT INTO assignment (class, lab, follows_platform, is_implicit, graded_since)
                        SELECT id, ?, adopts_dates, TRUE, ? FROM class WHERE id = ? ON CONFLICT DO NOTHING
                        """, arguments: [lab, WallTime.now(), classID])
            }
            try db.execute(sql: "UPDATE class SET has_all_labs = FALSE WHERE id = ?", arguments: [classID])
            try DataStore.adoptAttempts(where: "class.id = ?", classID, db)
            try DataStore.markSchedulesChanged(of: classID, db)
        }
    }
}
