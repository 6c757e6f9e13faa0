package import BSON

/// Lets several clusters in one process share the memory of equal documents.
///
/// Documents are values, so sharing changes nothing that a command can observe.
package enum DocumentSharing {
    /// Returns an equal document, if possible one that is already in memory. `insert` stores the result.
    @TaskLocal package static var intern: (@Sendable (BSONDocument) -> BSONDocument)?

    /// Smaller documents save too little to pay for the lookup.
    private static let minDocumentBytes = 1_024

    static func shared(_ document: BSONDocument) -> BSONDocument {
        document.bytes.count < minDocumentBytes ? document : intern?(document) ?? document
    }
}
