package import Classroom
package import Storage

/// A class's grades, prepared for import into its roster's platform with the choices that its instructors saved.
package struct ClassImport: Sendable {
    package struct Learner: Sendable {
        package let person: Person
        /// See `Namesakes.label`.
        package let label: String
        package let match: RosterMatch
        /// Whether they have work, or have missed some.
        package let hasGrades: Bool
    }

    /// A grade in the roster that the class's points would change.
    package struct Conflict: Sendable {
        package let grade: GradeConflict
        /// What is saved if the instructor allows it; nil if there is no choice.
        package let permission: ReplacedGrade?
    }

    /// It only has the learners and labs with something to write, so that the import touches nothing else.
    package let plan: ImportPlan
    package let learners: [Learner]
    package let conflicts: [Conflict]
    /// By lab.
    package let choices: [String: ColumnChoice]
    /// All saved choices, as the plan applies them.
    package let importChoices: ImportChoices

    package init(
        _ grades: ClassGrades, roster: Roster, replacing stored: RosterFile? = nil, of classID: ClassID,
        in classes: ClassStore
    )
        throws(StoreError)
    {
        let exported = try classes.exportedGrades(in: classID)
        var gradebook = grades.gradebookForImport(after: exported).replacingRoster(
            stored, with: roster, exported: Set(exported.map(\.person)))
        let matches = RosterMatching(roster, people: gradebook.rows.map(\.person)).matches
        let people = grades.rows.map(\.member).labelledPeople
        learners = matches.indices.map {
            Learner(
                person: grades.rows[$0].member.person, label: people[$0].name, match: matches[$0],
                hasGrades: !gradebook.rows[$0].isEmpty)
        }
        for index in matches.indices { gradebook.rows[index].rosterKey = matches[index].entry?.key ?? Roster.nobody }
        gradebook.prepareImport(matches: matches)
        gradebook.rows.removeAll(where: \.isEmpty)

        choices = try classes.columnChoices(of: classID)
        var chosen = ImportChoices()
        chosen.columns = choices.compactMapValues { $0.target.flatMap(roster.column) }
        chosen.maxPoints = choices.compactMapValues(\.maxPoints)
        var own: [String: [String: [String]]] = [:]
        for grade in exported {
            own[String(grade.person), default: [:]][grade.lab] = [grade.written, grade.replaced].compactMap(\.self)
        }
        chosen.ownGrades = own
        let cautious = ImportPlan(gradebook, roster: roster, choices: chosen)
        let allowed = try classes.replacedGrades(in: classID)
        let replaced = Self.conflicts(in: cautious).filter { $0.permission.map(allowed.contains) == true }
        chosen.overwritten = Set(replaced.map(\.grade.id))
        plan = replaced.isEmpty ? cautious : ImportPlan(gradebook, roster: roster, choices: chosen)
        (conflicts, importChoices) = (Self.conflicts(in: plan), chosen)
    }

    private static func conflicts(in plan: ImportPlan) -> [Conflict] {
        plan.conflicts.map { conflict in
            let person = conflict.canChoose ? PersonID(conflict.row) : nil
            return Conflict(
                grade: conflict,
                permission: person.map { ReplacedGrade(person: $0, lab: conflict.lab, oldGrade: conflict.old) })
        }
    }
}

/// A saved target names a column by its title, since a later export may have it elsewhere. Moodle allows equal titles,
/// so the title follows the number of earlier columns that have it: `0:Lab 1`.
extension Roster {
    /// Everything that can be chosen for a lab, with the values that are saved for it.
    package var targets: [(value: String, target: ImportColumn.Target)] {
        var counts: [String: Int] = [:]
        let existing = gradeColumns.map { column -> (value: String, target: ImportColumn.Target) in
            defer { counts[column.title, default: 0] += 1 }
            return ("\(counts[column.title] ?? 0):\(column.title)", .existing(column))
        }
        return existing + [("new", .new), ("skip", .skipped)]
    }

    fileprivate func column(for value: String) -> ImportChoices.Column? {
        switch targets.first(where: { $0.value == value })?.target {
        case .existing(let column): .existing(column.index)
        case .new: .new
        case .skipped: .skipped
        case .undecided, nil: .titled(String(value.drop { $0 != ":" }.dropFirst()))
        }
    }
}
