import BSON
import PlatformCore
import QueryLanguage
import ShardCluster
import Signatures
import SimKernel

/// One kind of request that an application sends, such as "Open ticket".
struct AppRequest: Sendable {
    enum Kind: String, CaseIterable, Sendable {
        case find, insert, update
    }

    let name: String
    let kind: Kind
    /// The filter of a find or an update, or the fields of an insert.
    let template: QueryTemplate
    /// The stored documents that it takes values from.
    let sample: AppSample
    var rate: Double
    /// When the next one is sent; nil at rate 0.
    var due: Micros?

    static let limit = 16
    static let rates: ClosedRange<Double> = 0...1_000
    private static let defaultFindLimit: Int64 = 10
    private static let next: BSONValue = "$$next"

    static let options = [
        MethodOption("name", .text, "Its name in the figures and for app.rate."),
        MethodOption("rate", .number(rates), "Requests per second."),
        MethodOption("find", .names("a filter"), "\"$$doc.FIELD\" stands for that field of a stored document."),
        MethodOption(
            "insert", .names("a document"), "Fields to set in a stored document's copy; also \"$$next\" and \"$$now\"."),
        MethodOption("update", .names("a filter"), "Increments edits in the stored document, if that matches."),
        MethodOption("from", .names("a filter"), "Uses only these stored documents."),
        MethodOption("collection", .text, "Replaces the application's collection."),
        MethodOption("sort", .names("a sort order"), "As in find."),
        MethodOption("limit", .integer(1...100), "As in find.", default: "\(defaultFindLimit)"),
    ]

    init(_ options: Options, on standard: Namespace, in cluster: Cluster, generator: inout Generator)
        throws(CommandError)
    {
        guard options.document.bytes.count <= LoadQuery.maxBytes else {
            throw .badValue("app.start: a request can have at most \(LoadQuery.maxBytes) bytes.")
        }
        name = try Application.name(in: options)
        let kinds = Kind.allCases.filter { options.value($0.rawValue) != nil }
        guard kinds.count == 1, let given = try options.options(kinds[0].rawValue)?.document,
            let rate = try options.number("rate")
        else { throw .badValue("app.start: \"\(name)\" needs a rate, and one of find, insert and update.") }
        kind = kinds[0]
        self.rate = try Self.checked(rate: rate)
        var fields = BSONDocument()
        if kind == .find {
            fields["sort"] = try options.options("sort").map { .document($0.document) }
            fields["limit"] = .number(try options.integer("limit") ?? Self.defaultFindLimit)
        } else if let other = ["sort", "limit"].first(where: { options.value($0) != nil }) {
            throw .badValue("app.start: \(other) only applies to a find, not to \"\(name)\".")
        }
        guard kind != .insert || given["_id"] == nil else {
            throw .badValue("app.start: \"\(name)\" must not set _id, because each insert gets a new ObjectId.")
        }
        guard kind != .insert || !given.contains(where: { $0.key.contains(".") || $0.value.hasNestedCounter }) else {
            throw .badValue("app.start: \"\(name)\" can set only top-level fields, also with $$next and $$now.")
        }
        let namespace = try options.string("collection").map(Namespace.init(parsing:)) ?? standard
        if kind == .insert { try cluster.requireInsertable(namespace) }
        template = QueryTemplate(namespace: namespace, filter: given, options: fields, newest: nil)
        if let warning = template.warning { throw .badValue("app.start: \(warning)") }
        do throws(CommandError) {
            sample = try AppSample(
                for: template, matching: try Matcher(try options.options("from")?.document ?? [:]),
                counters: given.filter { $0.value == Self.next }.map(\.key), in: cluster, generator: &generator)
            if kind != .insert { _ = try Matcher(filter(for: 0)) }
            if kind == .update, try !matchesAnyDocument() { throw .badValue("Its filter matches no stored document.") }
        } catch {
            throw error.inside("app.start cannot send \"\(name)\"")
        }
    }

    static func checked(rate: Double) throws(CommandError) -> Double {
        guard rate == 0 || (ProbeSpecification.minRate...rates.upperBound).contains(rate) else {
            throw .badValue("A request's rate must be 0, or from 0.001 to 1000, not \(rate).")
        }
        return rate
    }

    /// The template with the values of a sampled document.
    func filter(for document: Int) -> BSONDocument {
        template.filled { sample.documents[document].value(at: $0) ?? .null }
    }

    private func matchesAnyDocument() throws(CommandError) -> Bool {
        for (index, document) in sample.documents.enumerated() where try Matcher(filter(for: index)).matches(document) {
            return true
        }
        return false
    }

    /// The `_id` of the document that an operation inserts or looks for.
    func id(of operation: Probe.Operation) -> BSONValue {
        guard kind == .insert else { return sample.documents[operation.key]["_id"] ?? .null }
        let serial = UInt64(operation.request?.serial ?? 0)
        let seconds = UInt32(truncatingIfNeeded: VirtualDate.seconds(operation.started))
        let maker = 0xA9 << 32 | (serial >> 24) & 0xFFFF_FFFF
        return .objectID(ObjectID(seconds: seconds, maker: maker, counter: UInt32(serial & 0xFF_FFFF)))
    }

    /// The command without the driver's fields.
    func command(for operation: Probe.Operation) -> BSONDocument {
        var filled = filter(for: operation.key)
        let collection = BSONValue.string(template.namespace.collection)
        switch kind {
        case .find: return template.command(filled)
        case .insert:
            var document = sample.documents[operation.key]
            document["_id"] = id(of: operation)
            for ((field, value), given) in zip(filled, template.filter) {
                document[field] =
                    switch given.value {
                    case Self.next: .number(operation.request?.serial ?? 0)
                    case "$$now": .date(VirtualDate.ms(operation.started))
                    default: value
                    }
            }
            return ["insert": collection, "documents": [.document(document)]]
        case .update:
            filled["_id"] = id(of: operation)
            let change: BSONDocument = ["$inc": ["edits": 1], "$bit": ProbeMark(operation.number ?? 0).change]
            let update: BSONDocument = ["q": .document(filled), "u": .document(change)]
            return ["update": collection, "updates": [.document(update)]]
        }
    }

    /// Whether a successful reply lacks the operation's document.
    func lacksDocument(of operation: Probe.Operation, in reply: BSONDocument) -> Bool {
        switch kind {
        case .insert: return false
        case .update: return reply["n"]?.int64 == 0
        case .find:
            let found = reply["cursor"]?.document?["firstBatch"]?.array ?? []
            guard Int64(found.count) < template.options["limit"]?.int64 ?? 0 else { return false }
            let wanted = id(of: operation)
            return !found.contains { $0.document?["_id"] == wanted }
        }
    }

    /// Whether the operation's document matches its filter, wherever that is stored.
    func hasDocument(of operation: Probe.Operation, in cluster: Cluster) -> Bool {
        guard let matcher = try? Matcher(filter(for: operation.key)) else { return false }
        let wanted = id(of: operation)
        return cluster.shards.indices.contains { slot in
            guard let stored = cluster.document(wanted, of: template.namespace, on: ShardID(slot)) else { return false }
            return (try? matcher.matches(stored)) == true
        }
    }

    /// The shard that owns a write's document and has the write; nil if the write is lost.
    func keeper(of operation: Probe.Operation, in cluster: Cluster) -> ShardID? {
        let wanted = id(of: operation)
        let table = cluster.routingTable(of: template.namespace)
        return cluster.owners(of: template.namespace, or: sample.home).first { shard in
            guard let stored = cluster.document(wanted, of: template.namespace, on: shard),
                table?.assigns(stored, to: shard) ?? true
            else { return false }
            return kind == .insert || ProbeMark(operation.number ?? 0).isSet(in: stored)
        }
    }
}

extension BSONValue {
    /// Whether a document or an array has `$$next` or `$$now` inside, where an insert does not replace them.
    fileprivate var hasNestedCounter: Bool {
        let values = document?.map(\.value) ?? array ?? []
        return values.contains { $0 == "$$next" || $0 == "$$now" || $0.hasNestedCounter }
    }
}
