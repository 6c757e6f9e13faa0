package import LabLibrary
import SQLDatabase
package import Storage

/// The time in which an exam keeps one of its labs from everybody else on the server.
package struct ExamLock: Sendable, Hashable, Codable {
    let classID: ClassID
    /// In seconds since 1970.
    package let period: ClosedRange<Int64>

    static let refusal = "An exam on this server uses this lab, so you cannot open it until that exam is over."

    /// A bundled lab is only locked during the main window and while a clock runs, so that its absence reveals nothing
    /// beforehand. Any other is locked until the last sitting. Nil if the lab is not part of an exam.
    package init?(on lab: String, isBundled: Bool, in schedule: Schedule) {
        guard let rules = schedule.assignments[lab], let exam = rules.exam, schedule.labClass.ended == nil else {
            return nil
        }
        let first = isBundled ? rules.opens ?? .min : .min
        var last = (isBundled ? schedule.cutoffs(of: lab, for: nil).closes : schedule.lastClose(of: lab)) ?? .max
        for (person, starts) in schedule.examStarts {
            guard let start = starts[exam] else { continue }
            last = max(last, schedule.cutoffs(of: lab, for: person).started(at: start).closes ?? .max)
        }
        guard first <= last else { return nil }
        classID = schedule.labClass.id
        period = first...last
    }

    /// Whether it would keep another class from graded work that is still open.
    package func blocksGradedWork(on lab: String, in schedule: Schedule, now: Int64) -> Bool {
        guard schedule.labClass.id != classID, schedule.hasChosen(lab), schedule.isGraded(lab) else { return false }
        let first = max(schedule.assignments[lab]?.opens ?? .min, period.lowerBound, now)
        return first <= min(schedule.lastClose(of: lab) ?? .max, period.upperBound)
    }
}

extension [ExamLock] {
    /// Staff are only bound by the exams of the classes that they attend.
    package func binding(_ person: Person, memberships: [Membership]) -> [ExamLock] {
        guard person.isAdministrator || memberships.contains(where: { $0.role > .learner }) else { return self }
        return filter { lock in memberships.contains { $0.labClass.id == lock.classID && $0.role == .learner } }
    }
}

extension ClassStore {
    /// The classes that have not ended and have the lab in an exam, with the revisions of their schedules.
    package func classesWithExam(on lab: String) throws(StoreError) -> [(labClass: LabClass, revision: String)] {
        try progress.read { db in
            try Self.activeClasses(assigning: lab, where: "exam IS NOT NULL", db).map {
                (try LabClass($0), try $0.decode(forColumn: "schedule_revision"))
            }
        }
    }

    package func examLocks(on lab: String, in library: LabSearchPath) throws(StoreError) -> [ExamLock] {
        var locks: [ExamLock?] = []
        for (labClass, _) in try classesWithExam(on: lab) {
            let isBundled = library.folder(ofLab: lab)?.isBundled ?? false
            locks.append(ExamLock(on: lab, isBundled: isBundled, in: try schedule(of: labClass)))
        }
        return locks.compactMap(\.self)
    }

    /// Whether a lock would keep any other class from graded work.
    package func blocksGradedWork(_ lock: ExamLock, on lab: String, now: Int64) throws(StoreError) -> Bool {
        try progress.read { db in
            try Self.activeClasses(assigning: lab, where: "exam IS NULL", db).contains { row in
                lock.blocksGradedWork(on: lab, in: try Schedule(LabClass(row), db), now: now)
            }
        }
    }

    /// - Parameter condition: SQL for the table `assignment`.
    private static func activeClasses(assigning lab: String, where condition: String, _ db: Database) throws -> [Row] {
        let assigning = "SELECT class FROM assignment WHERE lab = ? AND \(condition)"
        return try Row.fetchAll(
            db, sql: "SELECT * FROM class WHERE ended IS NULL AND id IN (\(assigning))", arguments: [lab])
    }
}
