import LabViews

/// A lab's column in a platform's import: an assignment of the class list, or a new one.
struct LabColumn {
    let lab: Gradebook.Lab
    /// Its index in the class list; nil for a new column.
    let exported: Int?
    let title: String
    /// The cell for Canvas's row "Points Possible".
    let possible: String
    /// What the lab's points are scaled to; nil if the assignment's maximum is unknown.
    private let maximum: Double?
    private let usesDecimalComma: Bool
    private let overwritesGrades: Bool

    struct Cell {
        /// What the instructor is told about a grade that the class list already has.
        enum Change {
            case excused
            case kept
            case overwritten
            case cleared
        }

        let text: String
        var change: Change?
        /// The old grade and the lab's points.
        var detail = ""
    }

    init(_ lab: Gradebook.Lab, in list: ClassList, options: GradebookOptions) throws(GradingError) {
        self.lab = lab
        let exported = try list.column(of: lab.id, titled: options.columns[lab.id])
        self.exported = exported
        title = CSVText.plain(exported.map { list.titles[$0] } ?? Self.newTitle(lab.id))
        let decimalComma = list.possible?.contains { Points.value($0) != nil && Points.hasDecimalComma($0) } ?? false
        usesDecimalComma = decimalComma
        overwritesGrades = options.overwritesGrades
        let old = exported.flatMap { list.possible?[$0] } ?? ""
        if let chosen = options.maxPoints(of: lab.id) {
            (maximum, possible) = (chosen, Points.text(chosen, decimalComma: decimalComma))
        } else {
            guard old.isEmpty || Points.value(old) != nil else {
                throw GradingError(
                    "The class list's Points Possible for \"\(title)\" is not a number: \(old). Export the gradebook again, or use --max-points."
                )
            }
            maximum = Points.value(old).flatMap { $0 > 0 ? $0 : nil }
            possible = old.isEmpty ? "\(lab.of)" : old
        }
    }

    /// Canvas drops columns such as "Final Score", and reads a number in parentheses as an assignment's id.
    private static func newTitle(_ lab: String) -> String {
        lab.lowercased().replacing("(", with: "[").replacing(")", with: "]")
    }

    /// Where the lab's points go, and out of how many.
    var remark: String {
        let column = exported == nil ? "the new column \"\(title)\"" : "the column \"\(title)\""
        guard let maximum, maximum != Double(lab.of) else {
            let advice =
                exported != nil && maximum == nil ? " If the assignment has a different maximum, use --max-points." : ""
            return "\(lab.id) goes to \(column), out of \(lab.of) points.\(advice)"
        }
        return "\(lab.id) goes to \(column), scaled from \(lab.of) to \(Points.text(maximum)) points."
    }

    /// An empty cell would delete a grade, so without a submission the exported one is copied.
    func cell(_ person: ClassList.Person, _ row: Gradebook.Row) -> Cell {
        let old = exported.flatMap(person.grade)
        let oldPoints = old.flatMap(Points.value)
        let isSafe = oldPoints != nil || !CSVText.isFormula(old ?? "")
        guard let points = row.points(on: lab.id, outOf: maximum) else {
            guard let old else { return Cell(text: "") }
            return isSafe ? Cell(text: old) : Cell(text: "", change: .cleared, detail: old)
        }
        let new = Points.text(points, decimalComma: usesDecimalComma)
        guard let old, oldPoints ?? .infinity > points else { return Cell(text: new) }
        let detail = "\(old) in the class list, \(new) from the lab"
        if old.uppercased() == "EX" { return Cell(text: old, change: .excused, detail: detail) }
        return overwritesGrades || !isSafe
            ? Cell(text: new, change: .overwritten, detail: detail) : Cell(text: old, change: .kept, detail: detail)
    }
}

extension ClassList.Person {
    /// Nil where the platform shows that there is no grade.
    func grade(in column: Int) -> String? { ["", "-", "N/A"].contains(row[column]) ? nil : row[column] }
}
