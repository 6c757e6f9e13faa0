import LabEngine
package import LabFormat
package import SystemIO

extension LabsFolder {
    /// The bundled course for newcomers. It takes its labs from the other courses.
    package static let introductoryCourse = "sharding"
    /// The bundled course that the home page offers beside Try shard keys. It also takes labs from other courses.
    package static let ownDatabaseCourse: String = "own-database"

    /// The names of all courses, sorted.
    package func courseNames() -> [String] { names(in: Self.courses) }

    /// The courses without errors, in the order in which they are to be taken.
    package func coursesInOrder() -> [Course] {
        courseNames().compactMap { try? course($0) }.enumerated()
            .sorted { ($0.element.place ?? .max, $0.offset) < ($1.element.place ?? .max, $1.offset) }.map(\.element)
    }

    /// The course with this name, or with the id `courses/name`; nil if there is none.
    ///
    /// - Throws: a problem for a course with errors, naming the first.
    package func course(_ name: String) throws(PlainError) -> Course? {
        let name = name.hasPrefix("courses/") ? String(name.dropFirst("courses/".count)) : name
        let file = "\(Self.courses)/\(name).md"
        guard courseNames().contains(name), let bytes = bytes(file) else { return nil }
        let parsed = parseCourse(bytes: bytes, path: path(file))
        guard let course = parsed.course, !parsed.diagnostics.contains(where: { $0.severity == .error }) else {
            let first = parsed.diagnostics.first { $0.severity == .error }.map { "\($0.rendered) " } ?? ""
            throw PlainError("\(first)Run shardlab lint \(path(file)).")
        }
        return course
    }
}
