import LabEngine
import SQLDatabase
package import Storage

/// The queue of checks is in the store, so that it continues after a restart.
extension ClassStore {
    /// The oldest pending pack across all classes.
    package func nextPendingPack() throws(StoreError) -> UploadedPack? {
        try progress.read { db in try Self.packs(where: "state = 'pending'", [], db).first }
    }

    package func isPending(pack id: Int64) throws(StoreError) -> Bool {
        try progress.read { db in try !Self.packs(where: "id = ? AND state = 'pending'", [id], db).isEmpty }
    }

    /// False if the check has been cancelled.
    package func setProgress(_ state: PackProgress, ofPack id: Int64) throws(StoreError) -> Bool {
        try progress.write { db in
            try db.execute(
                sql: "UPDATE pack SET progress = ? WHERE id = ? AND state = 'pending'",
                arguments: [try JSONLine.encode(state), id])
            return db.changesCount == 1
        }
    }

    /// Makes a pack the class's current version, unless it has errors or ids that are taken, or needs a confirmation.
    package func finishCheck(ofPack id: Int64, report: PackReport, clock: Int64) throws(StoreError) {
        try progress.write { db in
            guard let pack = try Self.packs(where: "id = ? AND state = 'pending'", [id], db).first else { return }
            try Self.decide(on: pack, report: report, clock: clock, db)
        }
    }

    /// Accepts a pack although it closes assigned labs.
    package func confirmPack(_ id: Int64, clock: Int64) throws(StoreError) {
        try progress.write { db in
            guard let pack = try Self.packs(where: "id = ? AND state = 'unconfirmed'", [id], db).first,
                let report = pack.report
            else { return }
            try Self.decide(on: pack, report: report, clock: clock, db)
        }
    }

    /// The class's assigned labs that learners lose when a checked pack is accepted.
    package func assignedLabs(droppedBy pack: UploadedPack) throws(StoreError) -> [String] {
        try progress.read { db in try Self.assignedLabs(droppedBy: pack, report: pack.report ?? PackReport(), db) }
    }

    private static func assignedLabs(droppedBy pack: UploadedPack, report: PackReport, _ db: Database) throws
        -> [String]
    {
        let assigned = try String.fetchSet(
            db, sql: "SELECT lab FROM assignment WHERE class = ?", arguments: [pack.classID])
        let earlier = try packs(where: "class = ? AND name = ? AND state = 'current'", [pack.classID, pack.name], db)
        let labs: [String] = earlier.first?.report?.labs ?? []
        return labs.filter { assigned.contains($0) && !report.labs.contains($0) }
    }

    private static func decide(on pack: UploadedPack, report: PackReport, clock: Int64, _ db: Database) throws {
        var report = report
        let replaced = try packs(where: "class = ? AND state = 'current'", [pack.classID], db).filter {
            $0.isVersion(ofPackNamed: pack.name, with: report)
        }
        for item in PackItem.all(in: report) {
            if let conflict = try conflict(of: item, in: pack, replacing: replaced, db) { report.add([conflict]) }
        }
        let state: UploadedPack.State
        if report.hasErrors {
            state = .rejected
            try db.execute(sql: "DELETE FROM pack_part WHERE pack = ?", arguments: [pack.id])
        } else if pack.state == .pending, try !assignedLabs(droppedBy: pack, report: report, db).isEmpty {
            state = .unconfirmed
        } else {
            state = .current
            for earlier in replaced { try retire(earlier, keeping: report.labs, clock: clock, db) }
            try recordIDs(of: pack, report: report, db)
        }
        try db.execute(
            sql: "UPDATE pack SET state = ?, report = ?, progress = NULL WHERE id = ?",
            arguments: [state.rawValue, try JSONLine.encode(report), pack.id])
        guard state == .current else { return }
        try evictUnusedPacks(in: pack.classID, db)
        // Its labs are now excluded from the other classes.
        try DataStore.markSchedulesChanged(db)
    }

    private static func recordIDs(of pack: UploadedPack, report: PackReport, _ db: Database) throws {
        for item in PackItem.all(in: report) {
            try db.execute(
                sql: "INSERT INTO pack_item (pack, kind, item, logic) VALUES (?, ?, ?, ?)",
                arguments: [pack.id, item.kind.rawValue, item.id, report.logics[item.id]])
        }
        for lab in report.labs {
            try db.execute(sql: "INSERT INTO private_lab (lab) VALUES (?) ON CONFLICT DO NOTHING", arguments: [lab])
        }
    }

    /// Work on a lab counts for every class that has its id, and their staff can read it. So an id that classes have used
    /// is reserved for their instructors, and for uploads of the same file.
    private static func conflict(
        of item: PackItem, in pack: UploadedPack, replacing replaced: [UploadedPack], _ db: Database
    ) throws -> PackReport.Finding? {
        let holders = try Row.fetchAll(
            db,
            sql: "SELECT class, name, digest, state FROM pack JOIN pack_item ON pack = id WHERE kind = ? AND item = ?",
            arguments: [item.kind.rawValue, item.id])
        var isAllowed = holders.isEmpty
        for row in holders {
            let (classID, name): (ClassID, String) = (try row.decode(atIndex: 0), try row.decode(atIndex: 1))
            let (digest, state): (String, String) = (try row.decode(atIndex: 2), try row.decode(atIndex: 3))
            let isReplaced = replaced.contains { $0.name == name }
            if classID == pack.classID, !isReplaced, state == UploadedPack.State.current.rawValue {
                return item.finding(
                    "is already in this class's pack \u{201C}\(name)\u{201D}. "
                        + "Put the labs of both into one pack, or rename the file.")
            }
            isAllowed = isAllowed || pack.uploaderClasses.contains(classID) || digest == pack.digest
        }
        if isAllowed { return nil }
        return item.finding("has an id that is used in a class that you do not teach. Rename the file or its folder.")
    }
}

/// A lab or a course.
private struct PackItem {
    enum Kind: String {
        case lab, course
    }

    let kind: Kind
    let id: String

    static func all(in report: PackReport) -> [PackItem] {
        report.labs.map { PackItem(kind: .lab, id: $0) } + report.courses.map { PackItem(kind: .course, id: $0) }
    }

    func finding(_ predicate: String) -> PackReport.Finding {
        PackReport.Finding(
            "The \(kind.rawValue) `\(id)` \(predicate)", file: kind == .lab ? "\(id).md" : "courses/\(id).md")
    }
}
