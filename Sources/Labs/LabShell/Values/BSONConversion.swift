import BSON
import QueryLanguage
import ShellSyntax

extension Machine {
    /// See `Heap.value(of:plain:)`.
    mutating func value(of bson: BSONValue, plain: Bool = false) -> Value { state.heap.value(of: bson, plain: plain) }

    /// Converts a value as the driver does: whole numbers of up to 32 bits to ints, others to doubles, undefined to null.
    mutating func bson(of value: Value, at span: SourceSpan?) throws(Interruption) -> BSONValue {
        guard bsonDepth == 0 else { return try convert(value, at: span) }
        bsonBytes = 0
        let converted = try convert(value, at: span)
        // The command and its reply hold further copies.
        try reserve(3 * bsonBytes, at: span)
        if bsonBytes > 65_536 { try step(bsonBytes / 4_096, at: span) }
        return converted
    }

    /// Counts a part of the value that is being converted. A shared part counts each time, because BSON repeats it.
    private mutating func count(bsonBytes bytes: Int, at span: SourceSpan?) throws(Interruption) {
        bsonBytes += bytes
        guard bsonBytes <= ValueLimits.bytes else {
            throw .error(
                ShellError(
                    "", "A value is larger than \(ValueLimits.bytes >> 20) MiB as BSON.", at: span,
                    remedy: "Split it into smaller values."))
        }
    }

    private static func tooDeep(at span: SourceSpan?) -> Interruption {
        .error(
            ShellError(
                "", "A document is nested more than \(BSONLimits.depth) levels deep.", at: span,
                remedy: "Check for a circular reference."))
    }

    private mutating func convert(_ value: Value, at span: SourceSpan?) throws(Interruption) -> BSONValue {
        try count(bsonBytes: 16 + value.textBytes, at: span)
        switch value {
        case .undefined, .null: return .null
        case .bool(let value): return .bool(value)
        case .number(let number):
            if let whole = Int32(exactly: number), !(number == 0 && number.sign == .minus) { return .int32(whole) }
            return .double(number)
        case .string(let text): return .string(text)
        case .object(let reference):
            bsonDepth += 1
            defer { bsonDepth -= 1 }
            guard bsonDepth <= BSONLimits.depth else { throw Self.tooDeep(at: span) }
            return try bson(ofObject: reference, at: span)
        }
    }

    private mutating func bson(ofObject reference: Reference, at span: SourceSpan?) throws(Interruption) -> BSONValue {
        try step(at: span)
        if case .lazyDocument(let lazy) = state.heap[reference], lazy.known.count > 0 { expand(reference) }
        switch state.heap[reference] {
        case .document(let fields), .error(let fields):
            try step(fields.count / 8, at: span)
            var pairs: [(String, BSONValue)] = []
            for (key, value) in zip(fields.keys, fields.values) {
                try count(bsonBytes: key.utf8.count, at: span)
                guard !key.utf8.contains(0) else {
                    throw .error(ShellError("", "A field name contains a null byte.", at: span, remedy: "Remove it."))
                }
                try checkMarks(in: key, at: span)
                pairs.append((key, try bson(of: value, at: span)))
            }
            let document = BSONDocument(pairs)
            guard document.bytes.count <= BSONLimits.documentBytes else {
                throw .error(
                    ShellError(
                        "", "A document is larger than 16 MiB.", at: span, remedy: "Split it over several documents."))
            }
            return .document(document)
        case .lazyDocument(let lazy):
            try count(bsonBytes: lazy.document.bytes.count, at: span)
            if bsonDepth > 1, lazy.document.isDeeper(than: ValueLimits.depth - bsonDepth) {
                throw Self.tooDeep(at: span)
            }
            return .document(lazy.document)
        case .array(let values):
            try step(values.count / 16, at: span)
            var converted: [BSONValue] = []
            converted.reserveCapacity(values.count)
            for value in values { converted.append(try bson(of: value, at: span)) }
            return .array(converted)
        case .set(let set):
            try step(set.count / 16, at: span)
            var converted: [BSONValue] = []
            for value in set.keys { converted.append(try bson(of: value, at: span)) }
            return .array(converted)
        case .map(let map):
            try step(map.count / 8, at: span)
            var document = BSONDocument()
            for (key, value) in zip(map.keys, map.values) {
                let name = try text(of: key, at: span)
                try count(bsonBytes: name.utf8.count, at: span)
                try checkMarks(in: name, at: span)
                document.append(name, try bson(of: value, at: span))
            }
            return .document(document)
        case .date(let milliseconds):
            guard milliseconds.magnitude <= DateParts.limit else {
                throw .error(ShellError("", "An invalid date can't be stored.", at: span))
            }
            return .date(Int64(milliseconds))
        case .bson(let value):
            try count(bsonBytes: value.memoryBytes, at: span)
            return value
        case .regularExpression(let regex):
            try count(bsonBytes: regex.pattern.utf8.count, at: span)
            guard regex.options.contains("g") else { return .regex(regex) }
            let options = regex.options.filter { $0 != "g" && $0 != "s" } + "s"
            return .regex(BSONRegex(pattern: regex.pattern, options: options))
        case .cursor: throw .error(notStorable("A cursor", "Get its documents with toArray().", at: span))
        // As in mongosh, these two can be used without calling them.
        case .namespace("MinKey"): return .minKey
        case .namespace("MaxKey"): return .maxKey
        case .function, .method, .namespace: throw .error(notStorable("A function", "Call it: f().", at: span))
        case .session, .connection: throw .error(notStorable("A session", "Get its id with getSessionId().", at: span))
        case .database, .collection, .linkedDatabase, .linkedCollection, .explainable, .bulk, .bulkSelection, .scope,
            .free:
            throw .error(notStorable("A collection", "Get its documents with find().toArray().", at: span))
        }
    }

    private func notStorable(_ what: String, _ remedy: String, at span: SourceSpan?) -> ShellError {
        ShellError("", "\(what) can't be part of a document.", at: span, remedy: remedy)
    }

    /// A document argument; an empty one for undefined and null.
    mutating func bsonDocument(_ value: Value, at span: SourceSpan?) throws(Interruption) -> BSONDocument {
        if value.isNullish { return [:] }
        return try bson(of: value, at: span).document ?? [:]
    }
}
