import Classroom
import Grading
import LabEngine
import LabHosting
import Synchronization

/// The grades of a class as a file: plain, or for the platform that its roster comes from.
struct GradeExport: Sendable {
    let grades: ClassGrades
    let rosterFile: RosterFile?
    /// Nil without a roster, or if it cannot be read.
    let roster: Roster?
    /// Nil for the plain table.
    let platform: ClassImport?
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
        } else {
            (platform, table) = (nil, grades.gradebook.spreadsheet())
        }
    }
}

/// The files that were previewed last. Learners keep working, and a download must still be what its preview showed.
final class PreviewedFiles: Sendable {
    private struct File {
        let classID: Int64
        let digest: String
        let text: String
        let expires = ContinuousClock.now + .seconds(3_600)
    }

    private static let maxFiles = 32

    private let files = Mutex<[File]>([])

    static func digest(of text: String) -> String { String(SHA256Text.of(text).prefix(32)) }

    /// Returns the digest by which the file is found.
    func add(_ text: String, of classID: Int64) -> String {
        let file = File(classID: classID, digest: Self.digest(of: text), text: text)
        files.withLock { files in
            files.removeAll { $0.expires < .now || $0.classID == classID && $0.digest == file.digest }
            files = files.suffix(Self.maxFiles - 1) + [file]
        }
        return file.digest
    }

    func text(_ digest: String, of classID: Int64) -> String? {
        files.withLock { $0.first { $0.classID == classID && $0.digest == digest && $0.expires > .now }?.text }
    }
}
