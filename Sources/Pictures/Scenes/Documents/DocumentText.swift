import BSON
import LabViews

/// Short texts for the values of documents, however large or deep these are.
enum DocumentText {
    private static let maxParts: Int = 12

    /// "1, Ada, stock 4".
    static func summary(of fields: some Sequence<(key: String, value: BSONValue)>, depth: Int = 2) -> String {
        fields.prefix(maxParts).map { text(of: $0.value, named: $0.key, depth: depth) }.joined(separator: ", ")
    }

    /// Strings usually explain themselves, so only other values get their field's name.
    static func text(of value: BSONValue?, named key: String, depth: Int = 2) -> String {
        let text = text(of: value, depth: depth)
        return key == "_id" || value?.string != nil ? text : "\(key.cut(to: 30)) \(text)"
    }

    /// - Parameter depth: How many levels of arrays and documents to show.
    static func text(of value: BSONValue?, depth: Int = 2) -> String {
        switch value {
        case .none: return "none"
        case .objectID(let id)?: return "#" + id.hex.suffix(3)
        case .array(let values)?:
            guard depth > 0 else { return "[...]" }
            let elements = values.prefix(maxParts).map { text(of: $0, depth: depth - 1) }
            return "[\(elements.joined(separator: ", ").cut(to: 30))]"
        case .document(let fields)?:
            return depth > 0 ? "{\(summary(of: fields, depth: depth - 1).cut(to: 30))}" : "{...}"
        case let value?: return ValueText.of(value).cut(to: 30)
        }
    }

    /// A document as the shell prints it, with a line for each field and for each element of an array.
    static func lines(of document: BSONDocument, limit: Int) -> [(text: String, isElement: Bool)] {
        document.prefix(limit).flatMap { key, value -> [(text: String, isElement: Bool)] in
            let name = key.cut(to: 60)
            guard let elements = value.array, !elements.isEmpty else { return [("\(name): \(literal(value))", false)] }
            let shown = elements.prefix(limit).map { (text: literal($0), isElement: true) }
            return [("\(name): [", false)] + shown + [("]", false)]
        }
    }

    private static func literal(_ value: BSONValue, depth: Int = 2) -> String {
        func list(_ parts: [String]) -> String {
            (parts.count > maxParts ? parts.dropLast() + ["..."] : parts).joined(separator: ", ")
        }
        switch value {
        case .string(let text): return "'\(text.cut(to: 120))'"
        case .objectID(let id): return "ObjectId('\(id.hex)')"
        case .array(let values) where depth > 0:
            return "[\(list(values.prefix(maxParts + 1).map { literal($0, depth: depth - 1) }))]"
        case .document(let fields) where depth > 0:
            let parts = fields.prefix(maxParts + 1).map {
                "\($0.key.cut(to: 60)): \(literal($0.value, depth: depth - 1))"
            }
            return "{ \(list(parts)) }"
        case .array, .document: return text(of: value, depth: 0)
        default: return ExtendedJSON.relaxed(value).cut(to: 120)
        }
    }
}
