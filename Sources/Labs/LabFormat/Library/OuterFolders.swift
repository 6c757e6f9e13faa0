/// The other folders of the search path, in which lint resolves what the linted folder does not define.
///
/// Their files are only read when a reference needs them.
package struct OuterFolders: Sendable {
    package static let empty = OuterFolders(labs: [], courses: [], enhancements: { [] }, file: { _ in nil })

    package let labs: [String]
    package let courses: [String]
    package let enhancements: @Sendable () -> [String]
    /// The first file with a path such as `topic/name.md`.
    package let file: @Sendable (String) -> Library.File?

    package init(
        labs: [String], courses: [String], enhancements: @escaping @Sendable () -> [String],
        file: @escaping @Sendable (String) -> Library.File?
    ) {
        self.labs = labs
        self.courses = courses
        self.enhancements = enhancements
        self.file = file
    }
}
