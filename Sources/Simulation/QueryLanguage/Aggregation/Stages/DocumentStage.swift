package import BSON
import SimKernel

/// A stage that turns each document into one document. Updates with a pipeline allow only these.
package enum DocumentStage: Sendable {
    case addFields([(path: FieldPath, value: Expression)])
    case unset(Projection)
    case project(Projection)
    case replaceRoot(Expression)

    /// Nil for the name of another stage.
    init?(_ name: String, _ operand: BSONValue, variables: [String]) throws(CommandError) {
        switch name {
        case "$addFields", "$set":
            do throws(CommandError) {
                self = .addFields(try Self.fields(name, operand, variables))
            } catch {
                throw error.code == 40272 ? error : error.inside("Invalid \(name)")
            }
        case "$unset": self = .unset(Projection(excluding: try Self.unsetPaths(operand)))
        case "$project":
            guard let document = operand.document else {
                throw .location(15969, "$project specification must be an object")
            }
            self = .project(try Projection(stage: document, variables: variables))
        case "$replaceRoot":
            guard let document = operand.document else {
                throw .location(
                    40229, "expected an object as specification for $replaceRoot stage, got \(operand.typeName)")
            }
            for (key, _) in document where key != "newRoot" {
                throw .unknownField(at: "$replaceRoot.\(key)")
            }
            guard let root = document["newRoot"] else {
                throw .location(40414, "BSON field '$replaceRoot.newRoot' is missing but a required field")
            }
            self = .replaceRoot(try Expression(parsing: root, variables: variables))
        case "$replaceWith": self = .replaceRoot(try Expression(parsing: operand, variables: variables))
        default: return nil
        }
    }

    private static func fields(
        _ name: String, _ operand: BSONValue, _ variables: [String], in whole: BSONDocument? = nil
    ) throws(CommandError) -> [(path: FieldPath, value: Expression)] {
        guard let document = operand.document else {
            throw .location(40272, "\(name) specification stage must be an object, got \(operand.typeName)")
        }
        var result: [(path: FieldPath, value: Expression)] = []
        for (key, value) in document {
            let path = try FieldPath(checking: key)
            if result.count > 64 { try WorkMeter.charge(result.count / 32) }
            if let whole, path.parts.count > 1 {
                throw .location(
                    40183, "cannot use dotted field name '\(key)' in a sub object: \(whole.serverText)")
            }
            if let other = result.first(where: { $0.path.isPrefix(of: path) || path.isPrefix(of: $0.path) }) {
                throw .location(
                    40176,
                    "specification contains two conflicting paths. Cannot specify both '\(key)' and '\(other.path.text)': \(document.serverText)"
                )
            }
            if let nested = value.document, let first = nested.firstKey, !FieldNames.startsWithDollar(first) {
                for (inner, value) in try fields(name, .document(nested), variables, in: whole ?? document) {
                    result.append((FieldPath(parts: path.parts + inner.parts), value))
                }
            } else {
                result.append((path, try Expression(parsing: value, variables: variables)))
            }
        }
        return result
    }

    private static func unsetPaths(_ operand: BSONValue) throws(CommandError) -> ProjectionTree {
        guard let names = operand.array ?? (operand.string == nil ? nil : [operand]) else {
            throw .location(31002, "$unset specification must be a string or an array")
        }
        guard !names.isEmpty else {
            throw .location(31119, "$unset specification must be a string or an array with at least one field")
        }
        var tree = ProjectionTree()
        for name in names {
            guard let text = name.string else {
                throw .location(
                    31120, "$unset specification must be a string or an array containing only string values")
            }
            do throws(CommandError) {
                try tree.insert(.exclude, at: try FieldPath(checking: text).parts[...], of: text)
            } catch {
                throw error.inside("Invalid $unset")
            }
        }
        return tree
    }
}

extension DocumentStage {
    func apply(to document: BSONDocument, _ constants: ExpressionConstants) throws(CommandError) -> BSONDocument {
        switch self {
        case .addFields(let fields):
            let scope = ExpressionScope(document, constants)
            var result = document
            try WorkMeter.charge(fields.count / 8)
            for field in fields {
                result = try Self.set(field.path, to: try field.value.evaluate(scope), in: result)
            }
            return result
        case .project(let projection), .unset(let projection):
            return try projection.apply(to: document, constants: constants)
        case .replaceRoot(let expression):
            let value = try expression.evaluate(document, constants)
            guard let root = value?.document else {
                throw .location(
                    40228,
                    "'newRoot' expression  must evaluate to an object, but resulting value was: "
                        + "\(value.valueText). Type of resulting value: '\(value.typeName)'. Input document: "
                        + BSONValue.document(document).valueText)
            }
            return root
        }
    }

    /// Like `setting`, but enforces `ValueLimits`.
    static func set(
        _ path: FieldPath, to value: BSONValue?, in document: BSONDocument
    ) throws(CommandError) -> BSONDocument {
        guard path.parts.count <= ValueLimits.depth else { throw ValueLimits.tooDeep }
        let size = try ValueLimits.admit(value, level: path.parts.count)
        guard path.parts.count > 1 else {
            try WorkMeter.charge(document.bytes.count / 2_048)
            try ValueLimits.check(bytes: document.bytes.count + size)
            return setting(document, path.parts[...], value)
        }
        // Each element of an array on the path gets its own copy.
        let copyBytes = path.parts.reduce(size) { $0 + 8 + $1.utf8.count }
        if document.bytes.count * copyBytes > ValueLimits.bytes {
            try ValueLimits.check(bytes: copyBytes * targets(of: path.parts[...], in: .document(document)))
        }
        let result = setting(document, path.parts[...], value)
        try WorkMeter.charge(result.bytes.count / 1_024)
        try ValueLimits.check(result)
        return result
    }

    /// The number of places that `setting` writes.
    private static func targets(of parts: ArraySlice<String>, in container: BSONValue?) -> Int {
        guard let head = parts.first else { return 1 }
        switch container {
        case .document(let document): return targets(of: parts.dropFirst(), in: document[metered: head])
        case .array(let elements): return elements.reduce(0) { $0 + targets(of: parts, in: $1) }
        default: return 1
        }
    }

    /// Sets a field inside documents and in every element of arrays, replacing other values on the path. Nil removes it.
    package static func setting(
        _ document: BSONDocument, _ parts: ArraySlice<String>, _ value: BSONValue?
    ) -> BSONDocument {
        guard let head = parts.first else { return document }
        var result = document
        let rest = parts.dropFirst()
        result[head] = rest.isEmpty ? value : setting(result[head], rest, value)
        return result
    }

    private static func setting(
        _ container: BSONValue?, _ parts: ArraySlice<String>, _ value: BSONValue?
    ) -> BSONValue {
        switch container {
        case .document(let document): .document(setting(document, parts, value))
        case .array(let elements): .array(elements.map { setting($0, parts, value) })
        default: .document(setting(BSONDocument(), parts, value))
        }
    }
}
