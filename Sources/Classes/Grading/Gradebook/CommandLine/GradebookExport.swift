import Classroom
import SystemIO

/// The gradebook that `verify --csv` writes, and what the instructor should know before using it.
package struct GradebookExport {
    package let table: GradebookTable
    package let remarks: [String]
    /// Whether work was left out because it may belong to somebody on the roster, which only `--match` can decide.
    package private(set) var needsMatches: Bool = false
    private let isSpreadsheet: Bool
    private let isImport: Bool

    package var csv: String { isSpreadsheet ? table.spreadsheetCSV : table.csv }

    /// Scripts read the plain table, so it only gets a byte order mark on request.
    package var encodingAdvice: [String] {
        let isASCII = table.rows.joined().allSatisfy { $0.utf8.count == $0.utf16.count }
        return isSpreadsheet || isImport || isASCII ? [] : ["To open it in Excel with all accents, add --spreadsheet."]
    }

    /// Builds the table from the accepted submissions. With a roster, it is an import file for the roster's platform.
    ///
    /// - Throws: an error if it is unclear which column a lab belongs to.
    package init(_ results: [VerifiedFile], roster: Roster?, options: GradebookOptions) throws {
        let grades = SubmittedGrades(results, rosterKeys: try options.rosterKeys(in: roster))
        let unused = options.unusedMatches(among: grades.gradebook.rows.map(\.name) + results.map(\.file))
        try self.init(grades.gradebook, remarks: grades.remarks + unused, roster: roster, options: options) { row in
            "\(row.name) (\(row.id))"
        }
    }

    /// Builds the table from a class's gradebook.
    init(_ gradebook: Gradebook, remarks: [String], roster: Roster?, options: GradebookOptions) throws {
        let keys = try options.rosterKeys(in: roster)
        var gradebook = gradebook
        for (index, row) in gradebook.rows.enumerated() {
            gradebook.rows[index].rosterKey = keys[NameWords.identifier(row.name)] ?? row.rosterKey
        }
        let unused = options.unusedMatches(among: gradebook.rows.map(\.name))
        try self.init(gradebook, remarks: remarks + unused, roster: roster, options: options, label: \.name)
    }

    private init(
        _ gradebook: Gradebook, remarks: [String], roster: Roster?, options: GradebookOptions,
        label: @escaping (Gradebook.Row) -> String
    ) throws {
        (isSpreadsheet, isImport) = (options.isSpreadsheet, roster != nil)
        let unused = options.labs.filter { id in !gradebook.labs.contains { $0.id == id } }
        let remarks = remarks + remark("Options for labs without accepted submissions were ignored", unused)
        guard let roster else {
            table = isSpreadsheet ? gradebook.spreadsheet(options.choices) : gradebook.plainTable(options.choices)
            self.remarks = remarks + Self.remarks(onPlain: gradebook, options.choices)
            return
        }
        let text = ImportPlanText(plan: ImportPlan(gradebook, roster: roster, choices: options.choices), label: label)
        let warnings = roster.unsupportedFormat.map { [$0.warning] } ?? []
        if let problem = text.firstProblem { throw PlainError(([problem] + warnings).joined(separator: " ")) }
        table = try text.plan.table()
        self.remarks = remarks + text.remarks + warnings
        needsMatches = text.plan.people.contains { !$0.row.scores.isEmpty && !$0.match.candidates.isEmpty }
    }

    private static func remarks(
        onPlain gradebook: Gradebook, _ choices: ImportChoices
    ) -> [String] {
        let namesakes = Dictionary(grouping: gradebook.rows) { NameWords.identifier($0.name) }.filter { $1.count > 1 }
        let scaled = gradebook.labs.compactMap { lab in
            choices.maximum(of: lab.id).map {
                "\(lab.id) is scaled from \(Points.text(lab.maxPoints)) to \(Points.text($0)) points."
            }
        }
        let names = namesakes.values.map { $0[0].name }.sorted()
        return remark("Several people have this name, and each has a row", names) + scaled
    }
}

/// One line that lists the items; none without items.
func remark(_ heading: String, _ items: [String]) -> [String] {
    items.isEmpty ? [] : ["\(heading): \(items.joined(separator: "; "))."]
}
