import Classroom
import Grading
import LabServer
import Storage

/// Applies a form from the export preview.
struct ExportCorrection {
    enum Result: Sendable {
        case unchanged
        /// `section` is the id of the part of the preview to return to.
        case changed(section: String?)
        case refused(String)
    }

    let platform: ClassImport
    let classID: ClassID
    let classes: ClassStore

    func apply(_ fields: FormFields) throws -> Result {
        switch fields["do"] {
        case "columns": try saveColumns(fields)
        case "match": try saveMatch(fields)
        case "replace": try saveReplacement(true, fields)
        case "keep": try saveReplacement(false, fields)
        default: .refused("The form is not valid.")
        }
    }

    /// Only saves what the instructor has changed, so that the other columns are still found by their titles.
    private func saveColumns(_ fields: FormFields) throws -> Result {
        let targets = platform.plan.roster.targets
        var changes: [String: ColumnChoice] = [:]
        for column in platform.plan.columns {
            let lab = column.lab.id
            guard let value = fields["column:\(lab)"] else { continue }
            let target = value.isEmpty ? .undecided : targets.first { $0.value == value }?.target
            guard let target else { return .refused("The export no longer has that column. Choose again.") }
            let text = fields["maximum:\(lab)"] ?? ""
            let maximum: Double? = Double(text)
            guard text.isEmpty || maximum.map(ImportChoices.maxPointsRange.contains) == true else {
                return .refused("The maximum for \(column.lab.title ?? lab) must be a positive number up to a million.")
            }
            let saved = platform.choices[lab] ?? ColumnChoice()
            let isSame = target == column.target || target == .undecided
            let choice = ColumnChoice(target: isSame ? saved.target : value, maxPoints: maximum)
            if choice != saved { changes[lab] = choice }
        }
        guard !changes.isEmpty else { return .unchanged }
        try classes.setColumnChoices(changes, of: classID)
        return .changed(section: nil)
    }

    private func saveMatch(_ fields: FormFields) throws -> Result {
        let (id, key) = (fields["person"].flatMap { PersonID($0) }, fields["entry"] ?? "")
        guard let id, platform.learners.contains(where: { $0.person.id == id }) else {
            return .refused("This learner is not in the class.")
        }
        guard key == Roster.nobody || platform.plan.roster.entry(key: key) != nil else {
            return .refused("Choose somebody from the export.")
        }
        try classes.chooseRosterKey(key, for: id, in: classID)
        return .changed(section: "names")
    }

    /// The form has a digest of the grades that it showed, so that nothing else is lowered if they have changed.
    private func saveReplacement(_ isReplaced: Bool, _ fields: FormFields) throws -> Result {
        let id = fields["grade"]
        let chosen = platform.conflicts.filter { id == nil || $0.grade.id == id }
        guard fields["shown"] == ConflictList.digest(of: chosen) else {
            return .refused("The grades have changed since your preview. Check them, then choose again.")
        }
        try classes.setReplaced(isReplaced, chosen.compactMap(\.permission), in: classID)
        return .changed(section: "existing")
    }
}
