import Classroom
import LabFormat
package import Storage

extension ClassGrader {
    /// Runs `change`, and in the same transaction adds the grades that differ afterwards to the history.
    ///
    /// - Parameters:
    ///   - people: The members whose grades it can affect; nil for all. Those whom it adds are included. A change for
    ///     more than `DataStore.peoplePerTransaction` may only affect grades through the class's `Schedule`.
    ///   - author: Nil for a learning platform.
    ///   - precondition: Runs first in the transaction. Like `change` and `review`, it may run several times.
    ///   - review: Gets the differences, sorted by name and lab. If it throws, nothing is saved.
    package func recordingChanges(
        in classID: ClassID, people: [PersonID]? = nil, by author: PersonID?, reason: String, now: Int64,
        _ change: () throws -> Void, precondition: () throws -> Void = {},
        review: ([GradeDifference]) throws -> Void = { _ in }
    ) throws {
        let graded = GradedChange(
            grader: self, classID: classID, people: people, author: author, reason: reason, now: now)
        if people?.count ?? .max > DataStore.peoplePerTransaction {
            for _ in 1...GradedChange.maxUnlockedRuns {
                if try graded.gradeUnlocked(precondition, change, review) { return }
            }
        }
        try graded.gradeLocked(precondition, change, review)
    }
}

/// The two ways to compare grades before and after a change: within its transaction, or before it.
private struct GradedChange {
    private struct Tried: Error {
        let schedule: Schedule?
    }

    /// After so many conflicts with other decisions in the class, the lock is held after all.
    static let maxUnlockedRuns = 5

    let grader: ClassGrader
    let classID: ClassID
    let people: [PersonID]?
    let author: PersonID?
    let reason: String
    let now: Int64

    private var classes: ClassStore { grader.classes }

    func gradeLocked(
        _ precondition: () throws -> Void, _ change: () throws -> Void, _ review: ([GradeDifference]) throws -> Void
    ) throws {
        func grades(of people: [PersonID]?) throws -> ClassGrades? {
            try classes.labClass(id: classID).map { try grader.grades(of: $0, people: people, now: now) }
        }
        try classes.progress.transaction {
            try precondition()
            let (before, members) = (try grades(of: people), try classes.memberIDs(of: classID))
            try change()
            let added: [PersonID] = try classes.memberIDs(of: classID).subtracting(members).sorted()
            guard let before, let after = try grades(of: people.map { $0 + added }) else { return }
            let differences: [GradeDifference] = after.differences(from: before)
            try review(differences)
            try record(differences)
        }
    }

    /// Grades the same work under the old and the new schedule. Inputs that arrive meanwhile count as made after the
    /// change. Returns false, and saves nothing, if another decision came in between.
    func gradeUnlocked(
        _ precondition: () throws -> Void, _ change: () throws -> Void, _ review: ([GradeDifference]) throws -> Void
    ) throws -> Bool {
        var reader: ClassGrader = grader
        reader.storesMaximums = false
        guard let revision = try classes.revision(of: classID), let old = try schedule() else { return false }
        let work = try StoredWork(of: classID, in: classes, people: people)
        let before = try ClassGrades(work, in: old, by: reader, now: now)
        func apply() throws -> Bool {
            guard try classes.revision(of: classID) == revision else { return false }
            try precondition()
            try storeMaximums(of: before)
            try change()
            return true
        }
        guard let new = try schedule(afterTrying: apply) else { return false }
        // A lab that joins an exam loses its earlier sittings, which `work` still has.
        if new.assignments.contains(where: { $1.isExam && $1.exam != old.assignments[$0]?.exam }) {
            try gradeLocked(precondition, change, review)
            return true
        }
        let after = try ClassGrades(work, in: new, by: reader, now: now)
        let differences: [GradeDifference] = after.differences(from: before)
        try review(differences)
        return try classes.progress.transaction {
            guard try apply() else { return false }
            try storeMaximums(of: after)
            try record(differences)
            return true
        }
    }

    private func schedule() throws -> Schedule? {
        try classes.labClass(id: classID).map { try classes.schedule(of: $0) }
    }

    /// Runs `apply` in a transaction that is rolled back. Nil if it returns false.
    private func schedule(afterTrying apply: () throws -> Bool) throws -> Schedule? {
        do {
            return try classes.progress.transaction { throw Tried(schedule: try apply() ? schedule() : nil) }
        } catch let tried as Tried {
            return tried.schedule
        }
    }

    /// Stores what `ClassGrader.maximum` would have stored for these grades.
    private func storeMaximums(of grades: ClassGrades) throws {
        for lab in grades.labs where grades.schedule.rules(of: lab.id)?.maxPoints == nil && lab.maxPoints > 0 {
            guard grader.lab(lab.id) != nil || grades.rows.contains(where: { $0.grades[lab.id]?.work != nil }) else {
                continue
            }
            _ = try classes.storeMaximum(lab.maxPoints, of: lab.id, in: classID)
        }
    }

    private func record(_ differences: [GradeDifference]) throws {
        try classes.addToHistory(differences.map(\.change), by: author, reason: reason, in: classID, clock: now)
    }
}
