import SQLDatabase
package import Storage

extension ClassStore {
    /// An ended class cannot be joined, keeps its grades as they are, and sends none to its platform.
    ///
    /// - Parameter ended: Nil reopens the class.
    package func setEnded(_ ended: Int64?, of classID: ClassID) throws(StoreError) {
        try changeClass(classID) { labClass in
            labClass.ended = ended
            if ended != nil { labClass.admission = .closed }
        }
    }

    /// A new class with the settings, instructors, packs and assignments of another.
    ///
    /// - Parameter days: How much later all dates are. Their times of day stay the same.
    package func copy(_ source: LabClass, named name: String, days: Int, clock: Int64) throws(StoreError) -> LabClass {
        try progress.write { db in
            var copy: LabClass = try Self.addClass(named: name, admission: .code, clock: clock, db)
            copy.hidesBundledLabs = source.hidesBundledLabs
            copy.countsHomeWork = source.countsHomeWork
            copy.timeZone = source.timeZone
            try Self.update(copy, db)
            let content = try ClassCopy(of: source, into: copy.id, days: days, db)
            try content.addPacks(clock: clock, db)
            for (lab, var rules) in content.assignments {
                rules.followsPlatform = false
                try Self.change(Assignment(), to: rules, of: lab, in: copy.id, db)
            }
            for exam in content.exams { try Self.store(exam, as: exam.id, in: copy.id, db) }
            let query = "SELECT person FROM member WHERE class = ? AND role = '\(Role.instructor.rawValue)'"
            for person in try PersonID.fetchAll(db, sql: query, arguments: [source.id]) {
                try Self.set(.instructor, of: person, in: copy.id, clock: clock, db)
            }
            return copy
        }
    }

    /// What an existing class would get from another. It stores nothing.
    package func planCopy(of source: LabClass, into target: ClassID, days: Int) throws(StoreError) -> ClassCopy {
        try progress.read { db in try ClassCopy(of: source, into: target, days: days, db) }
    }

    /// - Throws: `StoreError.rejected` at one of the class's limits for packs.
    package func addPacks(of copy: ClassCopy, clock: Int64) throws(StoreError) {
        try progress.write { db in try copy.addPacks(clock: clock, db) }
    }
}

extension Schedule {
    /// The schedule as it would be if the class ended at `time`.
    package func ending(at time: Int64) -> Schedule {
        var schedule: Schedule = self
        schedule.labClass.ended = time
        return schedule
    }
}
