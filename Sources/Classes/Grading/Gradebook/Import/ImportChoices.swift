import Classroom

/// What an instructor has decided about an import. Without choices, columns are found by title and existing grades are kept.
package struct ImportChoices: Sendable {
    package enum Column: Sendable, Hashable {
        /// The index of one of the roster's grade columns.
        case existing(Int)
        /// The column with this title, with or without what the platform adds to it.
        case titled(String)
        case new
        /// The lab is left out of the import.
        case skipped
    }

    package static let maxPointsRange = Assignment.maxPointsRange

    /// By lab.
    package var columns: [String: Column] = [:]
    /// What points are scaled to, by lab.
    package var maxPoints: [String: Double] = [:]
    package var defaultMaxPoints: Double?
    /// Whether the lab's points replace all grades in the roster that would otherwise be kept.
    package var overwritesGrades = false
    /// Whether they replace the lower ones.
    var raisesGrades = false
    /// The ids of the conflicts in which the lab's points replace the roster's grade.
    package var overwritten: Set<String> = []
    /// The grades that ShardLab itself has written, by the gradebook's row and lab. Any other grade is kept.
    var ownGrades: [String: [String: [String]]] = [:]

    package init() {}

    /// Whether ShardLab has written this grade of the roster.
    func isOwn(_ grade: String, row: String, lab: String) -> Bool {
        ownGrades[row]?[lab]?.contains { GradeConflict.isSame(grade, as: $0) } ?? false
    }

    func maximum(of lab: String) -> Double? { maxPoints[lab] ?? defaultMaxPoints }
}
