import SQLDatabase
package import Storage

/// The labs of a class and their deadlines. Times are seconds since 1970.
///
/// Servers cache it, so whatever changes it must call `ProgressStore.markSchedulesChanged`.
package struct Schedule: Sendable, Hashable {
    package let hasAllLabs: Bool
    /// The labs that were chosen, or given a deadline.
    package private(set) var labs: Set<String> = []
    /// By lab.
    package private(set) var deadlines: [String: Int64] = [:]
    /// By person and lab.
    package private(set) var extensions: [PersonID: [String: Int64]] = [:]
    /// Nil if the class has never had a pack.
    package let packs: ClassPacks?
    /// The labs of its packs, including earlier versions.
    package let uploadedLabs: Set<String>
    /// The labs that only other classes have uploaded.
    package let foreignLabs: Set<String>

    package func contains(_ lab: String) -> Bool { (hasAllLabs || labs.contains(lab)) && !foreignLabs.contains(lab) }

    /// An extension never shortens the time.
    package func deadline(of lab: String, for person: PersonID) -> Int64? {
        deadlines[lab].map { max($0, extensions[person]?[lab] ?? $0) }
    }

    fileprivate init(_ labClass: LabClass, _ db: Database) throws {
        hasAllLabs = labClass.hasAllLabs
        packs = try ClassPacks(of: labClass.id, db)
        uploadedLabs = packs == nil ? [] : try ClassStore.uploadedLabs(in: labClass.id, db)
        foreignLabs = try String.fetchSet(db, sql: "SELECT lab FROM private_lab").subtracting(uploadedLabs)
        for row in try Row.fetchAll(db, sql: "SELECT * FROM assignment WHERE class = ?", arguments: [labClass.id]) {
            let lab: String = try row.decode(forColumn: "lab")
            labs.insert(lab)
            deadlines[lab] = try row.decode(Int64?.self, forColumn: "due")
        }
        for row in try Row.fetchAll(db, sql: "SELECT * FROM extension WHERE class = ?", arguments: [labClass.id]) {
            let (person, lab): (PersonID, String) = (
                try row.decode(forColumn: "person"), try row.decode(forColumn: "lab")
            )
            extensions[person, default: [:]][lab] = try row.decode(Int64.self, forColumn: "due")
        }
    }
}

extension ClassStore {
    package func schedule(of labClass: LabClass) throws(ProgressError) -> Schedule {
        try progress.read { db in try Schedule(labClass, db) }
    }

    /// Replaces the class's labs and their deadlines.
    package func setAssignments(_ deadlines: [String: Int64?], of classID: ClassID, hasAllLabs: Bool? = nil)
        throws(ProgressError)
    {
        try progress.write { db in
            if let hasAllLabs {
                try db.execute(sql: "UPDATE class SET has_all_labs = ? WHERE id = ?", arguments: [hasAllLabs, classID])
            }
            try ProgressStore.recordGradeChange(in: classID, db)
            try ProgressStore.markSchedulesChanged(of: classID, db)
            try db.execute(sql: "DELETE FROM assignment WHERE class = ?", arguments: [classID])
            for (lab, due) in deadlines {
                try db.execute(
                    sql: "INSERT INTO assignment (class, lab, due) VALUES (?, ?, ?)", arguments: [classID, lab, due])
            }
        }
    }

    /// Adds labs to those that the class has chosen, and keeps their deadlines.
    package func assign(_ labs: [String], to classID: ClassID) throws(ProgressError) {
        try progress.write { db in try Self.assign(labs, to: classID, db) }
    }

    static func assign(_ labs: [String], to classID: ClassID, _ db: Database) throws {
        for lab in labs {
            try db.execute(
                sql: "INSERT INTO assignment (class, lab) VALUES (?, ?) ON CONFLICT DO NOTHING",
                arguments: [classID, lab])
            guard db.changesCount > 0 else { continue }
            try ProgressStore.recordGradeChange(in: classID, db)
            try ProgressStore.markSchedulesChanged(of: classID, db)
        }
    }

    /// Nil removes the extension.
    package func setExtension(
        _ due: Int64?, of lab: String, for person: PersonID, in classID: ClassID
    ) throws(ProgressError) {
        if let due { return try setExtensions([lab: due], for: [person], in: classID) }
        try progress.write { db in
            try db.execute(
                sql: "DELETE FROM extension WHERE class = ? AND person = ? AND lab = ?",
                arguments: [classID, person, lab])
            try ProgressStore.recordGradeChange(in: classID, db)
            try ProgressStore.markSchedulesChanged(of: classID, db)
        }
    }

    /// Gives several people the same deadlines, by lab. These replace their extensions for the same labs.
    package func setExtensions(
        _ deadlines: [String: Int64], for people: [PersonID], in classID: ClassID
    ) throws(ProgressError) {
        try progress.write { db in
            let insert = """
                INSERT INTO extension (class, person, lab, due) VALUES (?, ?, ?, ?)
                ON CONFLICT (class, person, lab) DO UPDATE SET due = excluded.due
                """
            try ProgressStore.markSchedulesChanged(of: classID, db)
            for person in people {
                for (lab, due) in deadlines { try db.execute(sql: insert, arguments: [classID, person, lab, due]) }
            }
            try ProgressStore.recordGradeChange(in: classID, db)
        }
    }
}
