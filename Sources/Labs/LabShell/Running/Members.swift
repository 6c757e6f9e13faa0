import BSON
import ShellSyntax
import Signatures

extension Machine {
    /// Converts all fields of a lazy document; documents inside it stay lazy.
    mutating func expand(_ reference: Reference) {
        guard case .lazyDocument(let lazy) = state.heap[reference] else { return }
        var fields = PropertyMap()
        for (key, value) in lazy.document {
            fields[key] = lazy.known[key] ?? converted(value, in: reference, plain: lazy.plain)
        }
        state.heap[reference] = .document(fields)
    }

    /// Converts one field of a lazy document, so that long arrays in other fields cost nothing.
    private mutating func lazyField(_ reference: Reference, _ name: String) -> Value? {
        guard case .lazyDocument(let lazy) = state.heap[reference], let field = lazy.field(name) else { return nil }
        return converted(field, in: reference, plain: lazy.plain)
    }

    private mutating func converted(_ field: BSONValue, in document: Reference, plain: Bool) -> Value {
        let value = value(of: field, plain: plain)
        state.inheritProtection(value, from: document)
        return value
    }

    /// Reads a field of a lazy document and keeps its value, since objects have identity. Once many fields were read, all
    /// are converted, because finding one takes time in proportion to the document.
    private mutating func readLazyField(_ reference: Reference, _ name: String) -> Value? {
        if let known = state.heap[reference].readField(name) { return known }
        guard let value = lazyField(reference, name) else {
            if size(of: .object(reference)) > Self.lazyMissLimit { expand(reference) }
            return nil
        }
        let count = state.heap.keep(value, as: name, of: reference)
        if count > Self.lazyFieldLimit { expand(reference) }
        return value
    }

    private static let lazyFieldLimit = 16
    /// From this `size` on, a document is converted when a field is not found, so that it is searched only once.
    private static let lazyMissLimit = 4_096

    /// A field or element of the object itself, not a method of its type.
    mutating func ownMember(_ object: Value, _ name: String) -> Value? {
        guard case .object(let reference) = object else { return nil }
        switch state.heap[reference] {
        case .lazyDocument: return readLazyField(reference, name)
        case .document(let fields), .error(let fields): return fields[name]
        case .array(let values):
            if let index = PropertyMap.arrayIndex(name) { return index < values.count ? values[index] : nil }
            return nil
        default: return nil
        }
    }

    /// `object[key]`, with a fast path for arrays.
    mutating func member(_ object: Value, key: Value, at span: SourceSpan?) throws(Interruption) -> Value {
        if case .number(let number) = key, case .object(let reference) = object,
            case .array(let values) = state.heap[reference]
        {
            guard let index = Int(exactly: number), index >= 0, index < values.count else { return .undefined }
            return values[index]
        }
        return try member(object, try name(of: key, at: span), at: span)
    }

    /// A value as a field's name.
    mutating func name(of key: Value, at span: SourceSpan?) throws(Interruption) -> String {
        let name = try text(of: key, at: span)
        // Finding the field reads the whole name.
        if name.utf8.count > 1_024 { try step(name.utf8.count / 512, at: span) }
        try checkMarks(in: name, at: span)
        return name
    }

    /// `object.name`.
    mutating func member(_ object: Value, _ name: String, at span: SourceSpan?) throws(Interruption) -> Value {
        if name == "length", case .object(let reference) = object, case .array(let values) = state.heap[reference] {
            return .int(values.count)
        }
        if let own = ownMember(object, name) { return own }
        switch object {
        case .undefined, .null: throw .error(noMember(of: object, name, at: span))
        case .string(let text):
            if let index = PropertyMap.arrayIndex(name) {
                return text.unit(at: index).map { .string(String(decoding: [$0], as: UTF16.self)) } ?? .undefined
            }
        default: break
        }
        let tableName = tableName(of: object)
        guard let table = Tables.byName[tableName] else { return .undefined }
        if let method = table.method(name) {
            let place = span ?? SourceSpan(start: 0, end: 0)
            if method.isProperty { return try invoke(method, Call(receiver: object, arguments: [], span: place)) }
            return try self.object(.method(method, receiver: object))
        }
        return try otherMember(object, name, table, at: span)
    }

    /// Collections of databases, and members that do not exist.
    private mutating func otherMember(
        _ object: Value, _ name: String, _ table: MemberTable, at span: SourceSpan?
    ) throws(Interruption) -> Value {
        guard case .object(let reference) = object else { return .undefined }
        switch state.heap[reference] {
        case .database(let database): return try self.object(.collection(database: database, name: name))
        case .linkedDatabase(let database, let connection):
            return try self.object(.linkedCollection(CollectionName(database: database, name: name), connection))
        case .linkedCollection(let base, let connection):
            let inner = CollectionName(database: base.database, name: base.name + "." + name)
            return try self.object(.linkedCollection(inner, connection))
        case .collection(let database, let collection):
            return try self.object(.collection(database: database, name: collection + "." + name))
        case .namespace(let namespace):
            if ["Object", "Array", "String", "Number", "Date", "Set", "Map"].contains(namespace), name == "prototype" {
                return .undefined
            }
            throw .error(unknownMethod(name, of: object, at: span ?? SourceSpan(start: 0, end: 0)))
        default: return .undefined
        }
    }

    func noMember(of object: Value, _ name: String, at span: SourceSpan?) -> ShellError {
        let access = "\(describe(object)) (reading '\(name)')."
        return ShellError("TypeError", "Cannot read properties of \(access)", at: span, cause: .memberOfNull(access))
    }

    /// The name of the table that has the value's methods.
    func tableName(of value: Value) -> String {
        switch value {
        case .undefined, .null: return ""
        case .bool: return "boolean"
        case .number: return "number"
        case .string: return "string"
        case .object(let reference):
            switch state.heap[reference] {
            case .document, .lazyDocument, .error: return "object"
            case .array: return "array"
            case .function, .method: return "function"
            case .date: return "date"
            case .bson(let value): return Self.tableName(of: value)
            case .regularExpression: return "regexp"
            case .set: return "set"
            case .map: return "map"
            case .cursor: return "cursor"
            case .database, .linkedDatabase: return "database"
            case .collection, .linkedCollection: return "collection"
            case .session: return "session"
            case .connection: return "Mongo"
            case .explainable: return "explainable"
            case .bulk: return "bulk"
            case .bulkSelection: return "bulkFind"
            case .namespace(let name): return name
            case .scope, .free: return ""
            }
        }
    }

    private static func tableName(of value: BSONValue) -> String {
        switch value {
        case .objectID: "objectid"
        case .int64, .int32, .double, .decimal128: "bsonnumber"
        default: "bsonvalue"
        }
    }

    /// What an error calls the owner of a member: `sh`, `collection`, `a string`.
    func memberOwner(_ value: Value) -> String {
        guard case .object(let reference) = value else { return describe(value) }
        switch state.heap[reference] {
        case .namespace(let name): return name
        case .database, .linkedDatabase: return "A database"
        case .collection, .linkedCollection: return "A collection"
        case .session: return "A session"
        case .connection: return "A connection"
        case .cursor: return "A cursor"
        default: return describe(value)
        }
    }

    /// The names of an object's own fields, in their order.
    mutating func ownKeys(of value: Value, at span: SourceSpan?) throws(Interruption) -> [String] {
        try step(size(of: value) / 8 + value.textBytes / 64, at: span)
        try reserve(values: size(of: value) + 2 * value.textBytes, at: span)
        switch value {
        case .undefined, .null:
            throw .error(ShellError("TypeError", "Cannot convert \(describe(value)) to object.", at: span))
        case .string(let text): return (0..<text.utf16.count).map(String.init)
        case .bool, .number: return []
        case .object(let reference):
            expand(reference)
            switch state.heap[reference] {
            case .document(let fields), .error(let fields):
                let keys = fields.keys
                try step(keys.reduce(0) { $0 + $1.utf8.count / 512 }, at: span)
                return keys
            case .array(let values): return values.indices.map(String.init)
            default: return []
            }
        }
    }

    /// What `for ... of` and `...` iterate over.
    mutating func elements(of value: Value, at span: SourceSpan?) throws(Interruption) -> [Value] {
        // Each character of a string becomes a separate string.
        try step(size(of: value) / 32 + value.textBytes / 128, at: span)
        try reserve(values: size(of: value) + value.textBytes, at: span)
        switch value {
        case .string(let text): return text.unicodeScalars.map { .string(String($0)) }
        case .object(let reference):
            switch state.heap[reference] {
            case .array(let values): return values.all
            case .set(let set): return set.keys
            case .map(let map): return try entries(of: map)
            case .cursor: return try remainingDocuments(of: reference, at: span)
            default: break
            }
        default: break
        }
        throw .error(
            ShellError(
                "TypeError", "\(describe(value)) is not iterable.", at: span,
                remedy: "Use Object.entries for an object."))
    }
}
