import SQLDatabase
package import Storage

/// The assignments of a class, and the exceptions for its members. Times are seconds since 1970.
///
/// Servers cache it, so whatever changes it must call `ProgressStore.markSchedulesChanged`. Changing a copy stores
/// nothing; a preview grades with such a copy.
package struct Schedule: Sendable, Hashable {
    package var labClass: LabClass
    /// By lab. A class with all labs also has the others, with the default rules.
    package var assignments: [String: Assignment] = [:]
    /// By person and lab.
    package var extensions: [PersonID: [String: Int64]] = [:]
    package var allowances: [PersonID: Allowance] = [:]
    /// The due dates that a platform has sent for single learners, by person and lab.
    package var platformDues: [PersonID: [String: Int64]] = [:]
    /// By person and lab.
    package private(set) var overrides: [PersonID: [String: GradeOverride]] = [:]
    /// Nil if the class has never had a pack.
    package let packs: ClassPacks?
    /// The labs of its packs, including earlier versions.
    package let uploadedLabs: Set<String>
    /// The labs that only other classes have uploaded.
    package let foreignLabs: Set<String>

    package var hasAllLabs: Bool { labClass.hasAllLabs }
    /// The labs that were chosen.
    package var labs: Set<String> { Set(assignments.keys) }
    /// By lab.
    package var deadlines: [String: Int64] { assignments.compactMapValues(\.due) }

    package func contains(_ lab: String) -> Bool {
        (hasAllLabs || assignments[lab] != nil) && !foreignLabs.contains(lab)
    }

    /// Nil if the class does not have the lab.
    package func assignment(of lab: String) -> Assignment? { contains(lab) ? assignments[lab] ?? Assignment() : nil }

    package func isGraded(_ lab: String) -> Bool { assignment(of: lab)?.isGraded == true }

    /// The rules that a new assignment starts with.
    package func applyingDefaults(to assignment: Assignment) -> Assignment {
        var added: Assignment = assignment
        added.followsPlatform = labClass.adoptsDates && assignment.due == nil
        return added
    }

    /// An extension never shortens the time, and does not add to extra days.
    ///
    /// - Parameter person: Nil for somebody without exceptions.
    package func cutoffs(of lab: String, for person: PersonID?) -> Cutoffs {
        guard let rules = assignments[lab] else { return Cutoffs(due: nil, closes: nil, timeLimit: nil) }
        let allowance: Allowance = person.flatMap { allowances[$0] } ?? Allowance()
        let limit: Int64? = rules.minutes.map { Int64($0) * 60 * Int64(100 + allowance.extraPercent) / 100 }
        let own: Int64? = rules.followsPlatform ? person.flatMap { platformDues[$0]?[lab] } : nil
        guard var due = own ?? rules.due else { return Cutoffs(due: nil, closes: nil, timeLimit: limit) }
        var closes: Int64 = rules.closes ?? due
        if allowance.extraDays > 0 {
            let dates = ClassDate(timeZone: labClass.timeZone)
            due = dates.adding(days: allowance.extraDays, to: due)
            closes = dates.adding(days: allowance.extraDays, to: closes)
        }
        due = max(due, person.flatMap { extensions[$0]?[lab] } ?? due)
        return Cutoffs(due: due, closes: max(due, closes), timeLimit: limit)
    }

    package func deadline(of lab: String, for person: PersonID) -> Int64? { cutoffs(of: lab, for: person).due }

    /// When the assignment has closed for everybody who has a due date; nil if nobody has one.
    package func lastClose(of lab: String) -> Int64? {
        guard let rules = assignments[lab] else { return nil }
        // Of those without a date of their own, only two can be the last.
        let mostDays = allowances.filter { !rules.followsPlatform || platformDues[$0.key]?[lab] == nil }
            .max { $0.value.extraDays < $1.value.extraDays }
        let latestExtension = extensions.max { $0.value[lab] ?? .min < $1.value[lab] ?? .min }
        let people: [PersonID?] =
            [nil, mostDays?.key, latestExtension?.key] + platformDues.filter { $0.value[lab] != nil }.map(\.key)
        return people.compactMap { cutoffs(of: lab, for: $0).closes }.max().map { min($0, labClass.ended ?? $0) }
    }

    /// The last second in which the lab's solutions are withheld: nil if they never are, and `.max` until an
    /// instructor releases them.
    package func solutionsWithheldUntil(for lab: String) -> Int64? {
        switch assignment(of: lab)?.solutions {
        case .open, nil: nil
        case .afterClose: lastClose(of: lab)
        case .withheld: .max
        }
    }

    init(_ labClass: LabClass, _ db: Database) throws {
        self.labClass = labClass
        packs = try ClassPacks(of: labClass.id, db)
        uploadedLabs = packs == nil ? [] : try ClassStore.uploadedLabs(in: labClass.id, db)
        foreignLabs = try String.fetchSet(db, sql: "SELECT lab FROM private_lab").subtracting(uploadedLabs)
        func rows(of table: String) throws -> [Row] {
            try Row.fetchAll(db, sql: "SELECT * FROM \(table) WHERE class = ?", arguments: [labClass.id])
        }
        func byPersonAndLab<Value>(_ table: String, _ value: (Row) throws -> Value) throws -> [PersonID: [String:
            Value]]
        {
            var values: [PersonID: [String: Value]] = [:]
            for row in try rows(of: table) {
                let person: PersonID = try row.decode(forColumn: "person")
                values[person, default: [:]][try row.decode(String.self, forColumn: "lab")] = try value(row)
            }
            return values
        }
        for row in try rows(of: "assignment") {
            assignments[try row.decode(String.self, forColumn: "lab")] = try Assignment(row)
        }
        for row in try rows(of: "allowance") {
            allowances[try row.decode(PersonID.self, forColumn: "person")] = Allowance(
                extraDays: try row.decode(forColumn: "extra_days"),
                extraPercent: try row.decode(forColumn: "extra_percent"))
        }
        extensions = try byPersonAndLab("extension") { try $0.decode(Int64.self, forColumn: "due") }
        platformDues = try byPersonAndLab("platform_due") { try $0.decode(Int64.self, forColumn: "due") }
        overrides = try byPersonAndLab("grade_override", GradeOverride.init)
    }
}
