package import BSON
import LabShell

/// Writes changes of a collection as the code of a variant.
package struct VariantCode {
    private let receiver: String
    private let identifiers: [String]

    package init(collection: String, identifiers: [String] = []) {
        self.identifiers = identifiers
        let isPlain = collection.allSatisfy { $0.isASCII && $0.isLetter }
        receiver = isPlain ? "db.\(collection)" : "db.getCollection(\(ShellLiteral.text(.string(collection))))"
    }

    package func insert(_ documents: [BSONDocument]) -> String {
        documents.count == 1
            ? call("insertOne", with: documents)
            : "\(receiver).insertMany(\(ShellLiteral.text(.array(documents.map(BSONValue.document)))))"
    }

    package func delete(_ document: BSONDocument) -> String { call("deleteOne", with: [filter(for: document)]) }

    package func update(_ old: BSONDocument, to new: BSONDocument) -> String {
        let changed = BSONDocument(new.filter { old[$0.key] != $0.value }.map { ($0.key, $0.value) })
        let removed = BSONDocument(old.keys.filter { !new.contains($0) }.map { ($0, "") })
        let operators = [("$set", changed), ("$unset", removed)].filter { !$1.isEmpty }
        return call("updateOne", with: [filter(for: old), BSONDocument(operators.map { ($0, .document($1)) })])
    }

    /// A generated id differs between seeds, so other fields identify such a document.
    private func filter(for document: BSONDocument) -> BSONDocument {
        for key in ["_id"] + identifiers {
            if let value = document[key], value.objectID == nil { return [key: value] }
        }
        return document.setting("_id", nil)
    }

    private func call(_ method: String, with arguments: [BSONDocument]) -> String {
        "\(receiver).\(method)(\(arguments.map { ShellLiteral.text(.document($0)) }.joined(separator: ", ")))"
    }
}
