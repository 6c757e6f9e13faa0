import Classroom
import Grading
import LTI
import LabHosting
import LabServer

/// The grades of a class as a file: plain, with details, or for the platform that its roster comes from.
struct GradeExport: Sendable {
    enum Format: String {
        /// Falls back to the plain table without a roster.
        case platform
        case plain, titled, details
    }

    let form: Format
    let grades: ClassGrades
    let rosterFile: RosterFile?
    /// Nil without a roster, or if it cannot be read.
    let roster: Roster?
    /// Only set for the `.platform` format.
    let platform: ClassImport?
    /// The titles of the columns in a file for Moodle that also receive scores through LTI.
    let passbackColumns: [String]
    /// Nil while a lab has no column.
    let table: GradebookTable?

    var written: [ExportedGrade] { platform?.plan.written ?? [] }
    var query: [(String, String)] { Self.query(form) }

    static func query(_ form: Format) -> [(String, String)] { form == .platform ? [] : [("form", form.rawValue)] }

    init(of labClass: LabClass, form: Format, labs: LabProvider, _ classes: ClassStore) throws {
        grades = try labs.grader(of: labClass).grades(of: labClass)
        rosterFile = try classes.roster(of: labClass.id)
        roster = rosterFile.flatMap { IndexedRoster.of($0)?.roster }
        self.form = form == .platform && roster == nil ? .plain : form
        if let roster, form == .platform {
            let platform = try ClassImport(grades, roster: roster, of: labClass.id, in: classes)
            (self.platform, table) = (platform, try? platform.plan.table())
            let report: PassbackReport = try classes.passbackReport(of: labClass.id)
            let isAffected: Bool = roster.platform == .moodle && report.scopes.contains(.scores)
            let receiving: [PassbackReport.Column] = report.columns.filter { isAffected && !$0.isDeleted }
            passbackColumns = platform.plan.columns.filter { $0.existing != nil }.filter { column in
                receiving.contains { item in item.label.map { column.title.contains($0) } ?? (item.lab == column.lab.id)
                }
            }.map(\.title)
        } else {
            (platform, passbackColumns) = (nil, [])
            switch form {
            case .details: table = grades.details(roster: roster)
            case .titled: table = grades.titledTable(roster: roster)
            case .plain, .platform: table = grades.gradebook.spreadsheet()
            }
        }
    }
}
