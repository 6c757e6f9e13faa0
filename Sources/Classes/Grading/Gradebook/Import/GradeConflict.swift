import DataFiles
import LabViews

/// A grade in the roster that an import would lower or replace, or cannot copy.
package struct GradeConflict: Sendable, Hashable {
    package enum Kind: Sendable {
        case higher
        case notANumber
        /// Canvas's EX, which is always kept.
        case excused
        /// A spreadsheet would run it, so it is never copied.
        case formula
    }

    /// The same in every plan for this entry and lab.
    package let id: String
    package let entry: Roster.Entry
    /// The id of the gradebook's row whose points are used.
    package let row: String
    package let lab: String
    package let old: String
    /// The lab's points; nil without work.
    package let new: String?
    package let kind: Kind
    package let isOverwritten: Bool

    package var canChoose: Bool { kind == .higher || kind == .notANumber }

    /// Nil if the grade is a number that the points reach, or can be copied because there are none.
    init?(
        _ entry: Roster.Entry, row: String, lab: String, old: String, new: (points: Double, text: String)?,
        choices: ImportChoices
    ) {
        let oldPoints = Points.value(old)
        let isFormula = oldPoints == nil && CSVText.isFormula(old)
        guard isFormula || new.map({ oldPoints ?? .infinity > $0.points }) == true else { return nil }
        (id, self.entry, self.lab, self.old, self.new) = ("\(lab) \(entry.key)", entry, lab, old, new?.text)
        self.row = row
        kind = isFormula ? .formula : oldPoints != nil ? .higher : old.uppercased() == "EX" ? .excused : .notANumber
        let isChosen = choices.overwritesGrades || choices.overwritten.contains(id)
        isOverwritten = isFormula || isChosen && kind != .excused
    }
}
