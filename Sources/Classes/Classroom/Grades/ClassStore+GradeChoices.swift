import SQLDatabase
package import Storage

/// Where the instructor wants a lab's points in the platform's gradebook.
package struct ColumnChoice: Sendable, Hashable {
    /// The value of the preview's field; nil to find the column by the lab's name.
    package let target: String?
    /// What the points are scaled to; nil for the maximum in the export.
    package let maxPoints: Double?

    package init(target: String? = nil, maxPoints: Double? = nil) {
        (self.target, self.maxPoints) = (target, maxPoints)
    }
}

/// The instructor's permission to replace a grade in the platform. It lapses if a later export has another grade there.
package struct ReplacedGrade: Sendable, Hashable {
    package let person: PersonID
    package let lab: String
    package let oldGrade: String

    package init(person: PersonID, lab: String, oldGrade: String) {
        (self.person, self.lab, self.oldGrade) = (person, lab, oldGrade)
    }
}

extension ClassStore {
    /// By lab.
    package func columnChoices(of classID: ClassID) throws(StoreError) -> [String: ColumnChoice] {
        try progress.read { db in
            var choices: [String: ColumnChoice] = [:]
            for row in try Row.fetchAll(db, sql: "SELECT * FROM grade_column WHERE class = ?", arguments: [classID]) {
                choices[try row.decode(forColumn: "lab")] = ColumnChoice(
                    target: try row.decode(forColumn: "target"), maxPoints: try row.decode(forColumn: "max_points"))
            }
            return choices
        }
    }

    /// Keeps the choices for other labs. Revokes these labs' permissions to replace grades, which were given for the
    /// old columns.
    package func setColumnChoices(_ choices: [String: ColumnChoice], of classID: ClassID) throws(StoreError) {
        try progress.write { db in
            for (lab, choice) in choices {
                for table in ["grade_column", "replaced_grade"] {
                    try db.execute(sql: "DELETE FROM \(table) WHERE class = ? AND lab = ?", arguments: [classID, lab])
                }
                try db.execute(
                    sql: "INSERT INTO grade_column (class, lab, target, max_points) VALUES (?, ?, ?, ?)",
                    arguments: [classID, lab, choice.target, choice.maxPoints])
            }
        }
    }

    package func replacedGrades(in classID: ClassID) throws(StoreError) -> Set<ReplacedGrade> {
        try progress.read { db in
            let rows = try Row.fetchAll(db, sql: "SELECT * FROM replaced_grade WHERE class = ?", arguments: [classID])
            return Set(
                try rows.map { row in
                    ReplacedGrade(
                        person: try row.decode(forColumn: "person"), lab: try row.decode(forColumn: "lab"),
                        oldGrade: try row.decode(forColumn: "old_grade"))
                })
        }
    }

    package func setReplaced(_ isReplaced: Bool, _ grades: [ReplacedGrade], in classID: ClassID) throws(StoreError) {
        try progress.write { db in
            for grade in grades {
                try db.execute(
                    sql: "DELETE FROM replaced_grade WHERE class = ? AND person = ? AND lab = ?",
                    arguments: [classID, grade.person, grade.lab])
                guard isReplaced else { continue }
                try db.execute(
                    sql: "INSERT INTO replaced_grade (class, person, lab, old_grade) VALUES (?, ?, ?, ?)",
                    arguments: [classID, grade.person, grade.lab, grade.oldGrade])
            }
        }
    }
}
