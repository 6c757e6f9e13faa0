import SQLDatabase
package import Storage

/// A grade that ShardLab wrote to a file for import into a platform's gradebook.
package struct ExportedGrade: Sendable, Hashable, Codable {
    package let person: PersonID
    package let lab: String
    /// Empty if the file clears the cell.
    package let written: String
    /// What the class's roster has in that cell, or else the grade that is cleared. It is forgotten when another roster
    /// is uploaded.
    package let replaced: String?

    package init(person: PersonID, lab: String, written: String, replaced: String?) {
        (self.person, self.lab, self.written, self.replaced) = (person, lab, written, replaced)
    }
}

/// Records the last exported grades, to distinguish them from grades that were edited manually on the platform.
extension ClassStore {
    package func exportedGrades(in classID: ClassID) throws(StoreError) -> [ExportedGrade] {
        try progress.read { db in
            try Row.fetchAll(db, sql: "SELECT * FROM exported_grade WHERE class = ?", arguments: [classID]).map { row in
                ExportedGrade(
                    person: try row.decode(forColumn: "person"), lab: try row.decode(forColumn: "lab"),
                    written: try row.decode(forColumn: "written"), replaced: try row.decode(forColumn: "replaced"))
            }
        }
    }

    /// Call it when the file is downloaded. Skips people who have left the class.
    package func recordExport(of grades: [ExportedGrade], in classID: ClassID) throws(StoreError) {
        for batch in progress.batches(of: grades, size: Self.rowsPerTransaction) {
            try progress.write { db in
                for grade in batch {
                    try db.execute(
                        sql: """
                            INSERT INTO exported_grade (class, person, lab, written, replaced)
                            SELECT class, person, ?, ?, ? FROM member WHERE class = ? AND person = ?
                            ON CONFLICT (class, person, lab) DO UPDATE
                            SET written = excluded.written, replaced = excluded.replaced
                            """,
                        arguments: [grade.lab, grade.written, grade.replaced, classID, grade.person])
                }
            }
        }
    }
}
