package import BSON
package import QueryLanguage

/// The options of a collection that differ from the defaults. Immutable: a change creates a new instance.
package final class CollectionOptions: Sendable {
    /// The limits of a capped collection, which deletes its oldest documents beyond them.
    package struct Capped: Sendable, Hashable {
        package var sizeBytes: Int64
        package var maxDocuments: Int64?

        package init(sizeBytes: Int64, maxDocuments: Int64? = nil) {
            self.sizeBytes = sizeBytes
            self.maxDocuments = maxDocuments
        }
    }

    /// Which documents are validated.
    package enum ValidationLevel: String, Sendable, CaseIterable {
        case off
        case strict
        /// All inserts, and updates of documents that were valid.
        case moderate
    }

    /// What happens to an invalid document.
    package enum ValidationAction: String, Sendable, CaseIterable {
        case error
        /// It is stored, and the server writes a line to its log.
        case warn
    }

    package let capped: Capped?
    package let validator: Validator?
    package let validationLevel: ValidationLevel?
    package let validationAction: ValidationAction?
    /// The default collation of commands and indexes, and the collation of the `_id` index.
    package let collation: Collation
    /// `changeStreamPreAndPostImages`.
    package let recordsImages: Bool

    package init(
        capped: Capped? = nil, validator: Validator? = nil, validationLevel: ValidationLevel? = nil,
        validationAction: ValidationAction? = nil, collation: Collation = .simple, recordsImages: Bool = false
    ) {
        self.collation = collation
        self.capped = capped
        self.validator = validator
        self.validationLevel = validationLevel
        self.validationAction = validationAction
        self.recordsImages = recordsImages
    }

    /// As in `listCollections`: `{ capped: true, size: 4096, max: 3 }`.
    package var document: BSONDocument {
        var document = BSONDocument()
        if let capped {
            document.append("capped", true)
            document.append("size", .integer(capped.sizeBytes))
            if let count = capped.maxDocuments { document.append("max", .integer(count)) }
        }
        if let validator { document.append("validator", .document(validator.filter)) }
        if let validationLevel { document.append("validationLevel", .string(validationLevel.rawValue)) }
        if let validationAction { document.append("validationAction", .string(validationAction.rawValue)) }
        if let collation = collation.document { document.append("collation", .document(collation)) }
        if recordsImages { document.append("changeStreamPreAndPostImages", ["enabled": true]) }
        return document
    }

    /// Refuses a document that the validator does not accept.
    ///
    /// - Parameter old: The document that an update replaces.
    /// - Throws: DocumentValidationFailure (121).
    package func check(_ document: BSONDocument, replacing old: BSONDocument? = nil) throws(CommandError) {
        guard let validator, validationLevel != .off, validationAction != .warn, !validator.accepts(document) else {
            return
        }
        if validationLevel == .moderate, let old, !validator.accepts(old) { return }
        throw validator.error(for: document)
    }
}

extension StoredCollection {
    /// The oldest document, if a capped collection exceeds its limits. The newest one is always kept.
    package var surplusDocument: RecordID? {
        guard let capped = options?.capped, realCount > 1,
            realBytes > capped.sizeBytes || Int64(realCount) > capped.maxDocuments ?? .max
        else { return nil }
        return records.firstID
    }
}
