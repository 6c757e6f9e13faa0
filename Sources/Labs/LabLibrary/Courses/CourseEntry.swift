import LabFormat
import SystemIO

/// A course for `shardlab list`.
package struct CourseEntry: Encodable {
    package var id: String
    package var title: String?
    package var labs: [String]?
    package var minutes: Int?
    package var points: Int?
    package var modes: [String]?
    /// Why it cannot be played.
    package var problem: String?
    /// `own`, `pack` or `bundled`.
    package var source: String?
    /// The name of the installed pack that has it.
    package var pack: String?

    package init(_ id: String, in library: LabSearchPath) {
        self.id = id
        guard let folder = library.folder(ofCourse: id) else { return }
        (source, pack) = (folder.origin.kind, folder.origin.pack)
        do throws(PlainError) {
            guard let course = try folder.course(id) else { return }
            let found = library.labs(of: course)
            title = course.title
            labs = course.labs.map(\.lab.name)
            minutes = found.reduce(0) { $0 + $1.minutes }
            points = found.reduce(0) { $0 + $1.points }
            modes = course.modes.map(\.rawValue)
        } catch {
            problem = error.message
        }
    }
}
