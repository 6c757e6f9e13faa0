import BSON
import SimKernel

/// Applies an update to one document.
struct UpdateRun {
    let original: BSONDocument
    let matcher: Matcher?
    let filters: ArrayFilters
    let isInsert: Bool
    let constants: ExpressionConstants

    /// How many nulls `$set` at a position beyond an array's end may add, as in the server.
    private static let backfillLimit = 1_500_000

    mutating func apply(_ operations: [UpdateOperation]) throws(CommandError) -> BSONDocument {
        if operations.count > 1, operations.contains(where: { $0.path.parts.contains(where: Self.isDynamic) }) {
            try checkElements(operations, in: .document(original), at: [])
        }
        if operations.count > 16 { try WorkMeter.charge(writing: operations.count / 2) }
        var document = original
        for operation in operations {
            let before = document
            guard document.bytes.count <= ValueLimits.bytes else { throw UpdateExpression.tooLarge }
            if document.bytes.count > 4_096 { try WorkMeter.charge(writing: document.bytes.count / 2_048) }
            if case .rename(let target) = operation.modifier {
                document = try renamed(document, operation.path, target)
            } else {
                document = try changed(document, operation)
                // Changes of other fields cannot affect the _id.
                if operation.path.parts.first != "_id" { continue }
            }
            try checkID(before, document, operation)
        }
        if document.firstKey != "_id", original["_id"] == nil, let id = document["_id"] {
            document["_id"] = nil
            var reordered: BSONDocument = ["_id": id]
            for (key, value) in document { reordered.append(key, value) }
            document = reordered
        }
        return document
    }

    private func checkID(
        _ before: BSONDocument, _ after: BSONDocument, _ operation: UpdateOperation
    ) throws(CommandError) {
        guard let id = before["_id"], after["_id"] != id else { return }
        if let new = after["_id"], BSONValue.compare(new, id) == 0 { return }
        throw CommandError(
            .immutableField,
            "Performing an update on the path '\(operation.path.text)' would modify the immutable field '_id'")
    }

    private func changed(_ document: BSONDocument, _ operation: UpdateOperation) throws(CommandError) -> BSONDocument {
        if case .setOnInsert = operation.modifier, !isInsert { return document }
        let result = try change(.document(document), operation.path.parts[...], operation)
        return result.document ?? document
    }

    /// The container after the operation on a value inside it.
    private func change(
        _ container: BSONValue, _ parts: ArraySlice<String>, _ operation: UpdateOperation
    ) throws(CommandError) -> BSONValue {
        guard let head = parts.first else { return container }
        switch container {
        case .document(let document):
            if Self.isDynamic(head) { throw notAnArray(parts, container, operation) }
            return .document(try change(document, head, parts.dropFirst(), operation))
        case .array(let elements):
            return .array(try change(elements, head, parts.dropFirst(), operation))
        default:
            if Self.identifier(head) != nil { throw notAnArray(parts, container, operation) }
            guard operation.modifier.createsPath || operation.modifier.needsPath else { return container }
            throw pathNotViable(parts, container, operation)
        }
    }

    private func change(
        _ document: BSONDocument, _ head: String, _ rest: ArraySlice<String>, _ operation: UpdateOperation
    ) throws(CommandError) -> BSONDocument {
        if rest.isEmpty, case .push(let push) = operation.modifier, push.isPlain,
            let longer = document.appending(push.values, toArray: head)
        {
            return longer
        }
        let child = document[head]
        var result = document
        if rest.isEmpty {
            switch try operation.modifier.apply(to: child, at: operation.path, in: self) {
            case .unchanged: return document
            case .value(let value): result[head] = value
            case .removed: result[head] = nil
            }
            return result
        }
        if let child {
            let changed = try change(child, rest, operation)
            if changed != child { result[head] = changed }
            return result
        }
        if let dynamic = rest.first, Self.isDynamic(dynamic) {
            throw .badValue(
                "The path '\(operation.path.parts.prefix(operation.path.parts.count - rest.count).joined(separator: "."))' "
                    + "must exist in the document in order to apply array updates.")
        }
        guard operation.modifier.createsPath else { return document }
        result[head] = try change(.document(BSONDocument()), rest, operation)
        return result
    }

    private func change(
        _ elements: [BSONValue], _ head: String, _ rest: ArraySlice<String>, _ operation: UpdateOperation
    ) throws(CommandError) -> [BSONValue] {
        WorkMeter.spend(elements.count / 8)
        var result = elements
        var writtenBytes = 0
        for position in try positions(elements, head, rest, operation) {
            if position >= result.count {
                guard operation.modifier.createsPath else { return elements }
                guard position - elements.count <= Self.backfillLimit else {
                    throw CommandError(.cannotBackfillArray, "can't backfill more than \(Self.backfillLimit) elements")
                }
            }
            let child: BSONValue? = position < result.count ? .some(result[position]) : .none
            let outcome: UpdateModifier.Outcome
            if rest.isEmpty {
                outcome = try operation.modifier.apply(to: child, at: operation.path, in: self)
            } else {
                outcome = .value(try change(child ?? BSONValue.document(BSONDocument()), rest, operation))
            }
            switch outcome {
            case .unchanged: continue
            // `$unset` of an element leaves null, so that the array keeps its length.
            case .removed: if position < result.count { result[position] = .null }
            case .value(let value):
                // `$[]` writes a copy of the value to every element.
                writtenBytes += value.memoryBytes
                guard writtenBytes <= ValueLimits.bytes else { throw UpdateExpression.tooLarge }
                if position > result.count { WorkMeter.spend((position - result.count) / 32) }
                while result.count < position { result.append(.null) }
                if position < result.count { result[position] = value } else { result.append(value) }
            }
        }
        return result
    }

    private func positions(
        _ elements: [BSONValue], _ head: String, _ rest: ArraySlice<String>, _ operation: UpdateOperation
    ) throws(CommandError) -> [Int] {
        if head == "$" {
            guard let position = try matcher?.matchedPosition(in: original) else {
                throw .badValue("The positional operator did not find the match needed from the query.")
            }
            return position < elements.count ? [position] : []
        }
        if let name = Self.identifier(head) {
            guard !name.isEmpty, let filter = filters.filter(name) else { return Array(elements.indices) }
            var fitting: [Int] = []
            for (index, element) in elements.enumerated() {
                var ignored: Int?
                if try filter.matches([name: element], constants: constants, position: &ignored) {
                    fitting.append(index)
                }
            }
            return fitting
        }
        if let position = Self.position(head) { return [position] }
        guard operation.modifier.createsPath || operation.modifier.needsPath else { return [] }
        throw pathNotViable([head] + rest, .array(elements), operation)
    }

    /// The name in `$[name]`, empty for `$[]`.
    static func identifier(_ part: String) -> String? {
        guard part.hasPrefix("$["), part.hasSuffix("]") else { return nil }
        return String(part.dropFirst(2).dropLast())
    }

    /// Whether a component selects elements of an array.
    static func isDynamic(_ part: String) -> Bool { part == "$" || identifier(part) != nil }

    /// A component as an array position. Unlike filters, updates allow leading zeros.
    private static func position(_ part: String) -> Int? {
        guard part.utf8.first == UInt8(ascii: "0") else { return FieldPath.arrayIndex(part) }
        return part.utf8.allSatisfy { (0x30...0x39).contains($0) } ? Int(part) : nil
    }

    private func pathNotViable(
        _ parts: ArraySlice<String>, _ container: BSONValue, _ operation: UpdateOperation
    ) -> CommandError {
        guard !operation.modifier.needsPath else {
            return CommandError(
                .pathNotViable,
                "Cannot use the part (\(parts.first ?? "")) of (\(operation.path.text)) to traverse the element "
                    + "({\(name(above: parts, operation)): \(container.serverText)})")
        }
        return CommandError(
            .pathNotViable,
            "Cannot create field '\(parts.first ?? "")' in element {\(name(above: parts, operation)): "
                + "\(container.serverText)}")
    }

    private func notAnArray(
        _ parts: ArraySlice<String>, _ container: BSONValue, _ operation: UpdateOperation
    ) -> CommandError {
        .badValue(
            "Cannot apply array updates to non-array element \(name(above: parts, operation)): \(container.serverText)")
    }

    /// The field that contains the rest of a path.
    private func name(above rest: ArraySlice<String>, _ operation: UpdateOperation) -> String {
        let whole = operation.path.parts
        return whole[max(0, whole.count - rest.count - 1)]
    }
}

extension UpdateRun {
    private func renamed(
        _ document: BSONDocument, _ source: FieldPath, _ target: FieldPath
    ) throws(CommandError) -> BSONDocument {
        guard let value = try value(source, in: document, "source") else { return document }
        _ = try self.value(target, in: document, "destination")
        let without = try changed(document, UpdateOperation(path: source, modifier: .unset))
        return try changed(without, UpdateOperation(path: target, modifier: .set(value)))
    }

    /// The value at a path of a rename, which must not lead through an array.
    private func value(
        _ path: FieldPath, in document: BSONDocument, _ role: String
    ) throws(CommandError) -> BSONValue? {
        var current = BSONValue.document(document)
        for (index, part) in path.parts.enumerated() {
            switch current {
            case .document(let inner):
                guard let next = inner[part] else { return nil }
                current = next
            case .array(let elements) where role == "source" && (Self.position(part) ?? -1) >= elements.count:
                return nil
            case .array where role == "destination" || Self.position(part) != nil:
                throw .badValue(
                    "The \(role) field cannot be an array element, '\(path.text)' in doc with \(idText) "
                        + "has an array field called '\(path.parts[index - 1])'")
            default:
                // For a destination, the `$set` that follows reports the error.
                guard role == "source" else { return nil }
                let name = path.parts[index - 1]
                throw CommandError(
                    .pathNotViable,
                    "cannot use the part (\(name) of \(path.text)) to traverse the element ({\(name): \(current.serverText)})"
                )
            }
        }
        return current
    }
}

extension UpdateRun {
    /// Follows several operations from a place that they all reach, until their paths separate.
    ///
    /// - Throws: ConflictingUpdateOperators (40) if two operations select the same array element by filters.
    private func checkElements(
        _ operations: [UpdateOperation], in value: BSONValue?, at place: [String]
    ) throws(CommandError) {
        var heads: [String] = []
        var numbersByHead: [BSONValue: [Int]] = [:]
        for (number, operation) in operations.enumerated() {
            let parts = operation.path.parts.dropFirst(place.count)
            guard let part = parts.first else {
                throw CommandError(
                    .conflictingUpdateOperators, "Update created a conflict at '\(place.joined(separator: "."))'")
            }
            var selected = [part]
            if let elements = value?.array, Self.isDynamic(part) {
                try WorkMeter.charge(elements.count / 2)
                selected = try positions(elements, part, parts.dropFirst(), operation).map(String.init)
            }
            for head in selected {
                if numbersByHead[.string(head)] == nil { heads.append(head) }
                numbersByHead[.string(head), default: []].append(number)
            }
        }
        for head in heads {
            guard let numbers = numbersByHead[.string(head)], numbers.count > 1 else { continue }
            var inner = value?.document?[metered: head]
            if let elements = value?.array, let position = Self.position(head), position < elements.count {
                inner = elements[position]
            }
            try WorkMeter.charge(numbers.count / 2)
            try checkElements(numbers.map { operations[$0] }, in: inner, at: place + [head])
        }
    }
}
