import BSON
import PlatformCore
import QueryLanguage
package import ShardCluster
import ShardStorage
import Signatures
package import SimKernel

/// An application's workload: a closed loop of batches.
package struct LoadSpecification: Sendable, Hashable {
    package let namespace: Namespace
    /// Operations per batch.
    package let batch: Int64
    /// A client's pause between an answer and its next batch.
    package let thinkTime: Micros
    package internal(set) var clients: Int
    package let keys: KeyDistribution
    /// The share of a batch's operations that read by shard key.
    package let reads: Double
    package let documentBytes: Int64
    /// The load stops after this many batches, counted across all clients.
    package let batches: Int64?
    /// Nil if the client sets none, so the cluster's default applies.
    package let writeConcern: WriteConcern?

    /// The specification for resending this many documents of a batch.
    func again(_ documents: Int64) -> LoadSpecification {
        LoadSpecification(
            namespace: namespace, batch: documents, thinkTime: thinkTime, clients: clients, keys: keys, reads: 0,
            documentBytes: documentBytes, batches: batches, writeConcern: writeConcern)
    }

    /// The BSON size of `{_id: ObjectId, key: int}`.
    static let smallestDocument: Int64 = 31

    var inserts: Int64 { batch - Int64((Double(batch) * reads).rounded()) }

    /// The length of the string that pads a document to `documentBytes`.
    ///
    /// The `pad` field has ten bytes of overhead, so a document only slightly larger than the smallest gets no padding.
    var padBytes: Int32 {
        Int32(clamping: max(0, documentBytes - Self.smallestDocument - 10))
    }
}

extension LoadSpecification {
    static let options = [
        MethodOption("namespace", .text, "The collection that it uses, such as \"shop.orders\"."),
        MethodOption("batch", .integer(1...1_000_000), "Operations in a batch.", default: "100000"),
        MethodOption("thinkTime", .span(0 ... .max), "A client's pause after each batch.", default: "\"1s\""),
        MethodOption(
            "clients", .integer(1...1_000), "How many clients it has; 100 by default with queries.", default: "1"),
        MethodOption("keys", .document(KeyDistribution.options), "How the shard keys are drawn."),
        MethodOption("reads", .number(0...1), "The share of operations that read by shard key.", default: "0"),
        MethodOption(
            "documentBytes", .integer(smallestDocument...16_000_000), "Size of a document in bytes.",
            default: String(smallestDocument)),
        MethodOption(
            "batches", .integer(1...100_000_000), "Stops after this many batches, counted across all clients."),
        MethodOption(
            "writeConcern", .names("a write concern such as { w: 1 }"), "Defaults to the cluster's write concern."),
        MethodOption("name", .text, "Its name for load.pause, load.resume and load.stop, and in currentOp."),
        MethodOption("queries", .documents(LoadQuery.options), "Queries to run instead of batches."),
    ]

    /// - Throws: BadValue (2), TypeMismatch (14) or InvalidNamespace (73), naming the option.
    init(_ options: Options) throws(CommandError) {
        let namespace = try Namespace(parsing: try options.required("namespace"))
        guard !["admin", "config", "local"].contains(namespace.database) else {
            throw .badValue("load.start cannot use the database \(namespace.database). Choose one of your own.")
        }
        self.init(
            namespace: namespace,
            batch: try options.integer("batch") ?? 100_000,
            thinkTime: try options.span("thinkTime") ?? .seconds(1),
            clients: Int(try options.integer("clients") ?? (options.value("queries") == nil ? 1 : 100)),
            keys: try KeyDistribution(try options.options("keys")),
            reads: try options.number("reads") ?? 0,
            documentBytes: try options.integer("documentBytes")
                ?? Self.smallestDocument,
            batches: try options.integer("batches"),
            writeConcern: try options.options("writeConcern").map { given throws(CommandError) in
                try WriteConcern(client: given.document)
            })
        for batch in keys.batches(count: 1_000, firstNumber: 0, padBytes: padBytes) { try batch.validate() }
    }
}

extension KeyDistribution {
    private static let bound: Int64 = 1 << 61

    static let options = [
        MethodOption(
            "distribution", .choice(["uniform", "zipf", "growing", "hot", "random"]), "How often each key is drawn.",
            default: "\"uniform\""),
        MethodOption("field", .text, "The field that holds the key.", default: "\"key\""),
        MethodOption("low", .integer(-bound...bound), "The smallest key.", default: "0"),
        MethodOption("high", .integer(-bound...bound), "The largest key.", default: "100000"),
        MethodOption("exponent", .number(0.1...4), "zipf: how much more often small keys are drawn.", default: "1"),
        MethodOption("share", .number(0...1), "hot: the share of operations on the hot keys.", default: "0.9"),
        MethodOption("width", .integer(1...bound), "hot: how many keys are hot; a hundredth of them by default."),
    ]

    /// The default is uniform over 0...100000, as in proof 07.
    init(_ options: Options?) throws(CommandError) {
        guard let options else {
            self = .uniform(KeyInterval(field: "key", low: 0, high: 100_000))
            return
        }
        let low = try options.integer("low") ?? 0
        let high = try options.integer("high") ?? max(low, 100_000)
        guard low <= high else {
            throw .badValue("load.start keys: low must not be above high, but \(low) > \(high).")
        }
        let interval = KeyInterval(field: try options.string("field") ?? "key", low: low, high: high)
        let name = try options.string("distribution") ?? "uniform"
        switch name {
        case "uniform": self = .uniform(interval)
        case "random": self = .random(interval)
        case "zipf": self = .zipf(interval, exponent: try options.number("exponent") ?? 1)
        case "growing": self = .growing(interval)
        case "hot":
            self = .hot(
                interval, share: try options.number("share") ?? 0.9,
                width: try options.integer("width") ?? max(1, interval.width / 100))
        default:
            throw .badValue(
                "load.start keys: there is no distribution \"\(name)\". "
                    + "Expected one of: uniform, zipf, growing, hot, random.")
        }
    }
}
