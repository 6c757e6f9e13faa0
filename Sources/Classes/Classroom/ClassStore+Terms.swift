import SQLDatabase
package import Storage

extension ClassStore {
    /// An ended class cannot be joined, keeps its grades as they are, and sends none to its platform.
    ///
    /// - Parameter ended: Nil reopens the class.
    package func setEnded(_ ended: Int64?, of classID: ClassID) throws(ProgressError) {
        try progress.write { db in
            guard var labClass = try Self.labClass(id: classID, db) else { return }
            labClass.ended = ended
            if ended != nil { labClass.admission = .closed }
            try Self.update(labClass, db)
        }
    }

    /// A new class with the settings, instructors, packs and assignments of another. Solutions that were released
    /// for graded work are withheld again.
    ///
    /// - Parameter days: How much later all dates are. Their times of day stay the same.
    package func copy(_ source: LabClass, named name: String, days: Int, clock: Int64) throws(ProgressError) -> LabClass
    {
        let dates = ClassDate(timeZone: source.timeZone)
        return try progress.write { db in
            var copy: LabClass = try Self.addClass(named: name, admission: .code, clock: clock, db)
            (copy.hasAllLabs, copy.countsHomeWork) = (source.hasAllLabs, source.countsHomeWork)
            copy.timeZone = source.timeZone
            try Self.update(copy, db)
            try Self.copyPacks(of: source.id, to: copy.id, clock: clock, db)
            try db.execute(
                sql: "INSERT INTO hidden_lab (class, lab) SELECT ?, lab FROM hidden_lab WHERE class = ?",
                arguments: [copy.id, source.id])
            let schedule = try Schedule(source, db)
            let removed: Set<String> = schedule.uploadedLabs.subtracting(try Self.uploadedLabs(in: copy.id, db))
            for (lab, original) in schedule.assignments where !removed.contains(lab) {
                var rules: Assignment = original
                for date in [\Assignment.opens, \.due, \.closes] {
                    rules[keyPath: date] = original[keyPath: date].map { dates.adding(days: days, to: $0) }
                }
                (rules.platformDue, rules.followsPlatform) = (nil, false)
                if rules.isGraded, rules.solutions == .open { rules.solutions = rules.isExam ? .withheld : .afterClose }
                try Self.change(Assignment(), to: rules, of: lab, in: copy.id, db)
            }
            let query = "SELECT person FROM member WHERE class = ? AND role = '\(Role.instructor.rawValue)'"
            for person in try PersonID.fetchAll(db, sql: query, arguments: [source.id]) {
                try Self.set(.instructor, of: person, in: copy.id, clock: clock, db)
            }
            return copy
        }
    }

    private static func copyPacks(of source: ClassID, to target: ClassID, clock: Int64, _ db: Database) throws {
        let columns = "name, file_name, digest, size, state, uploader_classes, report"
        for pack in try packs(where: "class = ? AND state = 'current'", [source], db) {
            let copy: Int64? = try Int64.fetchOne(
                db,
                sql:
                    "INSERT INTO pack (class, uploaded, \(columns)) SELECT ?, ?, \(columns) FROM pack WHERE id = ? RETURNING id",
                arguments: [target, clock, pack.id])
            try db.execute(
                sql: """
                    INSERT INTO pack_part (pack, n, bytes) SELECT ?1, n, bytes FROM pack_part WHERE pack = ?2;
                    INSERT INTO pack_item (pack, kind, item, logic) SELECT ?1, kind, item, logic FROM pack_item WHERE pack = ?2
                    """,
                arguments: [copy, pack.id])
        }
    }
}
