import BSON
import SimKernel

/// `$unwind`: one document per element of an array.
package struct UnwindStage: Sendable {
    let path: FieldPath
    let indexName: FieldPath?
    let keepsEmpty: Bool

    init(_ operand: BSONValue) throws(CommandError) {
        var text = operand.string
        var indexName: String?
        var keepsEmpty = false
        if let document = operand.document {
            for (key, value) in document {
                switch key {
                case "path":
                    guard let path = value.string else {
                        throw .location(28808, "expected a string as the path for $unwind stage, got \(value.typeName)")
                    }
                    text = path
                case "preserveNullAndEmptyArrays":
                    guard let flag = value.bool else {
                        throw .location(
                            28809,
                            "expected a boolean for the preserveNullAndEmptyArrays option to $unwind stage, got \(value.typeName)"
                        )
                    }
                    keepsEmpty = flag
                case "includeArrayIndex":
                    if let name = value.string, FieldNames.startsWithDollar(name) {
                        throw .location(
                            28822,
                            "includeArrayIndex option to $unwind stage should not be prefixed with a '$': \(name)")
                    }
                    guard let name = value.string, !name.isEmpty else {
                        throw .location(
                            28810,
                            "expected a non-empty string for the includeArrayIndex  option to $unwind stage, got \(value.typeName)"
                        )
                    }
                    indexName = name
                default: throw .location(28811, "unrecognized option to $unwind stage: \(key)")
                }
            }
        } else if operand.string == nil {
            throw .location(
                15981,
                "expected either a string or an object as specification for $unwind stage, got \(operand.typeName)")
        }
        guard let text, !text.isEmpty else { throw .location(28812, "no path specified to $unwind stage") }
        guard FieldNames.startsWithDollar(text) else {
            throw .location(28818, "path option to $unwind stage should be prefixed with a '$': \(text)")
        }
        path = try FieldPath(checking: String(text.dropFirst()))
        self.indexName = try indexName.map { (name) throws(CommandError) in try FieldPath(checking: name) }
        self.keepsEmpty = keepsEmpty
    }

    /// The documents made from one document, in the array's order, until `next` returns false.
    func unwind(_ document: BSONDocument, to next: StageOutput) throws(CommandError) -> Bool {
        let value = document.value(at: path.parts)
        guard case .array(let elements) = value else {
            guard !value.isNullish || keepsEmpty else { return true }
            return try next(numbered(document, nil))
        }
        if elements.isEmpty {
            guard keepsEmpty else { return true }
            return try next(numbered(Self.setting(document, path.parts[...], nil), nil))
        }
        // Drops a long array first, because it would otherwise be copied for each element.
        let rest = elements.count > 16 ? Self.setting(document, path.parts[...], .some(.null)) : document
        for (index, element) in elements.enumerated() {
            let unwound = Self.setting(rest, path.parts[...], element)
            try WorkMeter.charge(unwound.bytes.count / 4_096)
            guard try next(numbered(unwound, index)) else { return false }
        }
        return true
    }

    private func numbered(_ document: BSONDocument, _ index: Int?) throws(CommandError) -> BSONDocument {
        guard let indexName else { return document }
        return try DocumentStage.set(indexName, to: index.map { .int64(Int64($0)) } ?? .null, in: document)
    }

    private static func setting(
        _ document: BSONDocument, _ parts: ArraySlice<String>, _ value: BSONValue?
    ) -> BSONDocument {
        guard let head = parts.first else { return document }
        let rest = parts.dropFirst()
        if rest.isEmpty { return document.setting(head, value) }
        guard let child = document[head]?.document else { return document }
        return document.setting(head, .document(setting(child, rest, value)))
    }
}
