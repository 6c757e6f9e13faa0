import Classroom
import DataFiles

/// A grade in the roster that an import would change, or cannot copy.
package struct GradeConflict: Sendable, Hashable {
    package enum Kind: Sendable {
        case higher
        /// The roster's grade is lower, and ShardLab did not write it.
        case lower
        /// ShardLab wrote the roster's grade, so it is always updated.
        case ours
        case notANumber
        /// Canvas's EX, which is always kept.
        case excused
        /// A spreadsheet would evaluate the cell as a formula, so it is never copied.
        case formula
    }

    /// The same in every plan for this entry and lab.
    package let id: String
    package let entry: Roster.Entry
    /// The id of the gradebook's row whose points are used.
    package let row: String
    package let lab: String
    package let old: String
    /// The lab's points; nil without work, and empty if an earlier grade is withdrawn.
    package let new: String?
    package let kind: Kind
    package let isOverwritten: Bool

    package var canChoose: Bool { [.higher, .lower, .notANumber].contains(kind) }

    /// Nil if there is nothing to report.
    ///
    /// - Parameter new: Nil without work. Its points are nil if the learner is excused.
    init?(
        _ entry: Roster.Entry, row: String, lab: String, old: String, new: (points: Double?, text: String)?,
        choices: ImportChoices
    ) {
        let isOwn = choices.isOwn(old, row: row, lab: lab)
        guard let kind = Self.kind(of: old, new: new, isOwn: isOwn) else { return nil }
        (id, self.entry, self.lab, self.old, self.new) = ("\(lab) \(entry.key)", entry, lab, old, new?.text)
        (self.row, self.kind) = (row, kind)
        let isChosen =
            choices.overwritesGrades || choices.raisesGrades && kind == .lower || choices.overwritten.contains(id)
        isOverwritten = kind == .formula || kind == .ours || isChosen && kind != .excused
    }

    static func isSame(_ old: String, as text: String) -> Bool {
        Points.value(old).map { $0 == Points.value(text) } ?? (old.uppercased() == text)
    }

    private static func kind(of old: String, new: (points: Double?, text: String)?, isOwn: Bool) -> Kind? {
        let oldPoints: Double? = Points.value(old)
        if oldPoints == nil, CSVText.isFormula(old) { return .formula }
        guard let new, !isSame(old, as: new.text) else { return nil }
        if isOwn { return .ours }
        guard let oldPoints else { return old.uppercased() == Gradebook.Score.excusedText ? .excused : .notANumber }
        return oldPoints > new.points ?? -.infinity ? .higher : .lower
    }
}
