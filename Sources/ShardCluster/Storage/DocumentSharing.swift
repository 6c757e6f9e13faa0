package import BSON

/// Lets several clusters in one process share the memory of equal documents.
///
/// Documents are values, so sharing changes nothing that a command can observe.
package struct DocumentSharing: Sendable {
    /// Returns an equal document, if possible one that is already in memory. `insert` stores the result.
    private let intern: @Sendable (BSONDocument) -> BSONDocument

    /// A struct, because Swift 6.3 miscompiles a task-local closure in release builds.
    @TaskLocal package static var current: DocumentSharing?

    package init(intern: @escaping @Sendable (BSONDocument) -> BSONDocument) {
        self.intern = intern
    }

    /// Smaller documents save too little to pay for the lookup.
    private static let minDocumentBytes = 1_024

    static func shared(_ document: BSONDocument) -> BSONDocument {
        document.bytes.count < minDocumentBytes ? document : current?.intern(document) ?? document
    }
}
