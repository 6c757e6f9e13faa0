import Classroom
import Grading
import LTI
import LabHosting

/// The grades of a class as a file: plain, or for the platform that its roster comes from.
struct GradeExport: Sendable {
    let grades: ClassGrades
    let rosterFile: RosterFile?
    /// Nil without a roster, or if it cannot be read.
    let roster: Roster?
    /// Nil for the plain table.
    let platform: ClassImport?
    /// The titles of the columns in a file for Moodle that also receive scores through LTI.
    let passbackColumns: [String]
    /// Nil while a lab has no column.
    let table: GradebookTable?

    static let plainQuery = [("form", "plain")]

    init(of labClass: LabClass, isPlain: Bool, labs: LabProvider, _ classes: ClassStore) throws {
        grades = try labs.grades(of: labClass)
        rosterFile = try classes.roster(of: labClass.id)
        roster = rosterFile.flatMap { try? Roster($0) }
        if let roster, !isPlain {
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
            (platform, table, passbackColumns) = (nil, grades.gradebook.spreadsheet(), [])
        }
    }
}
