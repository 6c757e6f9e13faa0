package import BSON

/// Lets several clusters in one process share the memory of equal documents.
///
/// Documents are values, so sharing changes nothing that a command can observe.
package struct DocumentSharing: Sendable {
    /// Returns an equal document, if possible one that is already in memory. An insert or update stores the result.
    package let intern: @Sendable (BSONDocument) -> BSONDocument

    /// A struct, because Swift 6.3 miscompiles a task-local closure in release builds.
    @TaskLocal package static var current: DocumentSharing?

    package init(intern: @escaping @Sendable (BSONDocument) -> BSONDocument) {
        self.intern = intern
    }
}
