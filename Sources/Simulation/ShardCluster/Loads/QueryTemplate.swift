package import BSON

/// A find whose filter takes values from a stored document, as in `{ customer: "$$doc.customer" }`.
package struct QueryTemplate: Sendable, Hashable {
    package let namespace: Namespace
    package let filter: BSONDocument
    /// The command's other fields, such as `sort`.
    package let options: BSONDocument
    /// If set, values come only from this many documents with the highest `_id`.
    package let newest: Int?
    /// The fields that the filter refers to.
    package let paths: [[String]]

    private static let prefix = "$$doc."
    /// Documents with longer values are not sampled.
    private static let maxValueBytes = 1_024

    package init(namespace: Namespace, filter: BSONDocument, options: BSONDocument, newest: Int?) {
        self.namespace = namespace
        self.filter = filter
        self.options = options
        self.newest = newest
        var paths: [[String]] = []
        _ = Self.replacing(in: .document(filter)) { path in
            paths.append(path)
            return .null
        }
        self.paths = paths
    }

    package func command(_ filter: BSONDocument) -> BSONDocument {
        var command: BSONDocument = ["find": .string(namespace.collection), "filter": .document(filter)]
        command.append(fieldsOf: options)
        return command
    }

    /// Reports a reference with only one dollar sign.
    package var warning: String? {
        var found: String?
        _ = Self.replacing(in: .document(filter), prefix: "$doc.") { path in
            found = found ?? path.joined(separator: ".")
            return .null
        }
        return found.map { "\"$doc.\($0)\" takes no value from a stored document. Did you mean \"$$doc.\($0)\"?" }
    }

    package func hasValues(in document: BSONDocument) -> Bool {
        var values = BSONDocument()
        return paths.allSatisfy { path in
            guard let value = document.value(at: path) else { return false }
            values.append("", value)
            return values.bytes.count <= Self.maxValueBytes
        }
    }

    package func filled(with value: ([String]) -> BSONValue) -> BSONDocument {
        Self.replacing(in: .document(filter), value).document ?? filter
    }

    private static func replacing(in part: BSONValue, prefix: String = Self.prefix, _ value: ([String]) -> BSONValue)
        -> BSONValue
    {
        switch part {
        case .string(let text) where text.utf8.starts(with: prefix.utf8):
            value(text.split(separator: ".").dropFirst().map(String.init))
        case .array(let parts): .array(parts.map { replacing(in: $0, prefix: prefix, value) })
        case .document(let fields):
            .document(BSONDocument(fields.map { ($0.key, replacing(in: $0.value, prefix: prefix, value)) }))
        default: part
        }
    }
}
