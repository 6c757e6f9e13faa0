package import Classroom
package import Storage

/// A grade that a change of rules would alter.
package struct GradeDifference: Sendable, Hashable {
    package enum Direction: Sendable, CaseIterable {
        case lowered, raised
        /// The same share of another maximum.
        case rescaled
    }

    package let name: String
    package let change: GradeChange
    package let direction: Direction
}

/// Previews and records the changes of grades that do not come from the learners' own work.
extension ClassGrader {
    /// By name and lab.
    package func preview(_ new: Schedule, replacing old: Schedule, now: Int64) throws(ProgressError)
        -> [GradeDifference]
    {
        try differences(of: new, from: old, people: nil, now: now)
    }

    /// The work is read once, so that an input in between is not taken for an effect of the rules.
    private func differences(
        of new: Schedule, from old: Schedule, people: [PersonID]?, now: Int64
    ) throws(ProgressError) -> [GradeDifference] {
        let work = try StoredWork(of: old.labClass.id, in: classes, people: people)
        return try ClassGrades(work, in: new, by: self, now: now)
            .differences(from: ClassGrades(work, in: old, by: self, now: now))
    }

    /// Saves a schedule, and adds the grades that it changes to the history.
    ///
    /// - Parameter author: Nil for a learning platform.
    package func save(
        _ new: Schedule, replacing old: Schedule, by author: PersonID?, reason: String, people: [PersonID]? = nil,
        now: Int64
    ) throws {
        guard new != old else { return }
        try classes.save(new, replacing: old)
        let changes: [GradeChange] = try differences(of: new, from: old, people: people, now: now).map(\.change)
        try classes.addToHistory(changes, by: author, reason: reason, in: old.labClass.id, clock: now)
    }

    /// Runs `change`, and adds the grades that differ afterwards to the history.
    ///
    /// - Parameter people: Those whose grades it can affect; nil for all.
    @discardableResult
    package func recordingChanges<Value>(
        in classID: ClassID, people: [PersonID]? = nil, by author: PersonID?, reason: String, now: Int64,
        _ change: () throws -> Value
    ) throws -> Value {
        let read = { try classes.labClass(id: classID).map { try grades(of: $0, people: people, now: now) } }
        let before: ClassGrades? = try read()
        let value: Value = try change()
        guard let before, let after = try read() else { return value }
        try classes.addToHistory(
            after.differences(from: before).map(\.change), by: author, reason: reason, in: classID, clock: now)
        return value
    }

    /// It is recorded even if the grade stays the same, because later work then no longer changes it.
    package func setOverride(
        _ override: GradeOverride?, of lab: String, for person: PersonID, in labClass: LabClass, by author: PersonID,
        now: Int64
    ) throws(ProgressError) {
        func text() throws(ProgressError) -> String {
            try grade(of: person, lab: lab, in: classes.schedule(of: labClass), now: now)?.text ?? LabGrade.noGrade
        }
        let old: String = try text()
        try classes.setOverride(override, of: lab, for: person, in: labClass.id)
        try classes.addToHistory(
            [GradeChange(person: person, lab: lab, old: old, new: text())], by: author,
            reason: override?.reason ?? "Override removed", in: labClass.id, clock: now)
    }
}

extension ClassGrades {
    fileprivate func differences(from old: ClassGrades) -> [GradeDifference] {
        let before = Dictionary(uniqueKeysWithValues: old.rows.map { ($0.member.person.id, $0.grades) })
        return rows.flatMap { row -> [GradeDifference] in
            let person: Person = row.member.person
            let earlier: [String: LabGrade] = before[person.id] ?? [:]
            return Set(row.grades.keys).union(earlier.keys).sorted().compactMap { lab in
                let (old, new): (LabGrade?, LabGrade?) = (earlier[lab], row.grades[lab])
                let change = GradeChange(
                    person: person.id, lab: lab, old: old?.text ?? LabGrade.noGrade, new: new?.text ?? LabGrade.noGrade)
                guard change.old != change.new else { return nil }
                let gain: Double = (new?.share ?? -1) - (old?.share ?? -1)
                return GradeDifference(
                    name: person.name, change: change,
                    direction: gain > 1e-9 ? .raised : gain < -1e-9 ? .lowered : .rescaled)
            }
        }
    }
}

extension LabGrade {
    /// Of the maximum, before rounding.
    fileprivate var share: Double? {
        guard let override else { return work.map { $0.earned / Double(max($0.maxPoints, 1)) } }
        return override.points.map { $0 / max(maximum, 0.01) }
    }
}
