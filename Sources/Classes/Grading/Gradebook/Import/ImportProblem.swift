import Wording

/// Why a lab has no column yet. Each front end adds how to resolve it.
package enum ImportProblem: Error, Sendable, Hashable {
    case severalColumns(name: String, [Roster.Column])
    case noSuchColumn(title: String)
    case sameColumn(labs: [String], Roster.Column)
    /// Moodle stops an import at the first value that is not a number.
    case notPoints(Roster.Column)
    case invalidMaximum(Roster.Column, cell: String)

    package var message: String {
        switch self {
        case .severalColumns(let name, let columns):
            "Several columns match \(name): \(listed(columns.map { "\"\($0.title)\"" }))."
        case .noSuchColumn(let title):
            "The export has no column \"\(title)\" for points."
        case .sameColumn(let labs, let column):
            "\(listed(labs)) would both go to the column \"\(column.title)\"."
        case .notPoints(let column):
            "Moodle cannot import the grades in \"\(column.title)\". Export the gradebook again with the display type Real."
        case .invalidMaximum(let column, let cell):
            "Points Possible for \"\(column.title)\" is not a number: \(cell)."
        }
    }
}
