package import BSON
package import QueryLanguage

extension IndexSpec {
    /// Whether the same index already exists.
    ///
    /// - Throws: IndexOptionsConflict (85), IndexKeySpecsConflict (86), CannotCreateIndex (67).
    package func exists(among existing: [IndexSpec]) throws(CommandError) -> Bool {
        if let same = existing.first(where: { $0.isNamed(name) }) {
            guard isSameIndex(as: same) else {
                throw CommandError(
                    .indexKeySpecsConflict,
                    "An existing index has the same name as the requested index. When index names are not specified, "
                        + "they are auto generated and can cause conflicts. Please refer to our documentation. "
                        + "Requested index: \(serverText), existing index: \(same.serverText)")
            }
            if hasSameOptions(as: same) { return true }
            throw CommandError(
                .indexOptionsConflict,
                "An equivalent index already exists with the same name but different options. Requested index: "
                    + "\(serverText), existing index: \(same.serverText)")
        }
        if let same = existing.first(where: isSameIndex(as:)) {
            // A request for the `_id` index under another name is accepted.
            if same.name == Self.id.name { return true }
            if hasSameOptions(as: same) {
                throw CommandError(.indexOptionsConflict, "Index already exists with a different name: \(same.name)")
            }
            throw CommandError(
                .indexOptionsConflict,
                "An equivalent index already exists with a different name and options. Requested index: "
                    + "\(serverText), existing index: \(same.serverText)")
        }
        if special == .text, let other = existing.first(where: { $0.special == .text }) {
            throw .cannotCreateIndex(
                "only one text index per collection allowed, found existing text index \"\(other.name)\"")
        }
        return false
    }

    /// - Throws: BadValue (2) for an index on `_id` alone whose collation is not the collection's.
    package func requireCollation(ofCollection standard: Collation) throws(CommandError) {
        guard collation != standard, BSONValue.compare(key, Self.id.key) == 0 else { return }
        throw .badValue(
            "The _id index must have the same collation as the collection. Index collation: "
                + "\(collation.option.serverText), collection collation: \(standard.option.serverText)")
    }

    /// Indexes are distinguished by key, `unique`, `sparse`, the partial filter, the collation and the projection.
    private func isSameIndex(as other: IndexSpec) -> Bool {
        guard BSONValue.compare(.document(key), .document(other.key)) == 0 else { return false }
        if other.name == Self.id.name { return true }
        return unique == other.unique && sparse == other.sparse && partialFilter == other.partialFilter
            && collation == other.collation
            && specialOptions["wildcardProjection"] == other.specialOptions["wildcardProjection"]
    }

    private func hasSameOptions(as other: IndexSpec) -> Bool {
        expireAfterSeconds == other.expireAfterSeconds && hidden == other.hidden
            && specialOptions == other.specialOptions
    }

    /// The index's document in listIndexes.
    package var document: BSONDocument {
        var document: BSONDocument = ["v": 2, "key": .document(key), "name": .string(name)]
        for (key, value) in options { document.append(key, value) }
        if let collation = collation.document { document.append("collation", .document(collation)) }
        return document
    }

    private var options: BSONDocument {
        var options = BSONDocument()
        if name == Self.id.name { return options }
        if let background { options.append("background", .bool(background)) }
        if unique { options.append("unique", true) }
        if prepareUnique { options.append("prepareUnique", true) }
        if sparse || showsSparse { options.append("sparse", .bool(sparse)) }
        if let partialFilter { options.append("partialFilterExpression", .document(partialFilter)) }
        if let expireAfterSeconds { options.append("expireAfterSeconds", .integer(Int(expireAfterSeconds))) }
        if hidden { options.append("hidden", true) }
        options.append(fieldsOf: specialOptions)
        return options
    }

    /// The index as printed in the server's error messages.
    package var serverText: String {
        var document: BSONDocument = ["v": 2]
        for (key, value) in options { document.append(key, value) }
        document.append("key", .document(key))
        document.append("name", .string(name))
        if let collation = collation.document { document.append("collation", .document(collation)) }
        return document.serverText
    }
}
