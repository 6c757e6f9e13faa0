import BSON
import PlatformCore
import QueryLanguage
import ShardCluster
import SimKernel

/// A probe's settings: its read and write rates, its region and its target.
struct ProbeSpecification: Sendable, Hashable {
    enum Target: Sendable, Hashable {
        /// A multi-leader store, by its index.
        case store(Int)
        case collection(Namespace)
    }

    let name: String
    /// Where the client is.
    let region: String
    let target: Target
    /// Operations per second.
    var reads: Double
    var writes: Double
    /// Whether each write inserts a new document instead of updating one of the keys.
    let inserts: Bool
    /// Keys that the operations spread over: "probe-1", "probe-2" and so on.
    let keys: Int
    let duration: Micros
    /// How long the client waits for an answer.
    let timeout: Micros
    /// Whether an operation on a collection is retried once after a transient error, as drivers do by default.
    let retries: Bool
    /// Fields added to each read command and each write command on a collection.
    let readOptions: BSONDocument
    let writeOptions: BSONDocument

    /// The maximum number of operations per probe.
    static let operationLimit: Int64 = 20_000
    /// The lowest rate in operations per second. Below it, the next operation could fall after the sandbox's end.
    static let minRate = 0.001

    func key(_ index: Int) -> String { "probe-\(index + 1)" }
}

extension Platform {
    func probeSpecification(_ options: Options) throws(CommandError) -> ProbeSpecification {
        let name = try options.required("name")
        let namesakes = regions.probes.filter { $0.specification.name == name }
        guard namesakes.allSatisfy({ rules.reusesProbeNames && now >= $0.ends && $0.application == nil }) else {
            throw Names.inUse("probe", name)
        }
        let reads = try options.number("reads") ?? 0
        let inserts = try options.number("inserts")
        if inserts != nil, let other = ["reads", "writes", "keys", "store"].first(where: { options.value($0) != nil }) {
            throw .badValue("regions.probe: inserts cannot be combined with \(other).")
        }
        let writes = try options.number(inserts == nil ? "writes" : "inserts") ?? 0
        guard reads > 0 || writes > 0 else {
            throw .badValue("regions.probe needs reads, writes or inserts: operations per second.")
        }
        for (name, rate) in [("reads", reads), (inserts == nil ? "writes" : "inserts", writes)]
        where rate > 0 && rate < ProbeSpecification.minRate {
            throw .badValue("regions.probe: \(name) must be 0, or from 0.001 to 1000, not \(rate).")
        }
        let span = try probeDuration(options) ?? .minutes(1)
        guard (reads + writes) * span.inSeconds <= Double(ProbeSpecification.operationLimit) else {
            throw .badValue(
                "A probe can make at most \(ProbeSpecification.operationLimit) operations. Lower its rate or its duration."
            )
        }
        let timeout = try options.document["timeout"].map { value throws(CommandError) in
            try Span.parse(value, named: "timeout")
        }
        return ProbeSpecification(
            name: name, region: try Names.region(try options.required("from")),
            target: try probeTarget(options), reads: reads, writes: writes, inserts: inserts != nil,
            keys: Int(try options.integer("keys") ?? 10), duration: span,
            timeout: max(timeout ?? .seconds(5), .milliseconds(1)), retries: try options.bool("retry") ?? true,
            readOptions: try readOptions(options),
            writeOptions: try concern("writeConcern", options))
    }

    private func probeDuration(_ options: Options) throws(CommandError) -> Micros? {
        let name = options.document["duration"] == nil ? "for" : "duration"
        if name == "duration", options.document["for"] != nil {
            throw .badValue("regions.probe: for is the old name of duration. Remove it.")
        }
        return try options.document[name].map { value throws(CommandError) in try Span.parse(value, named: name) }
    }

    private func probeTarget(_ options: Options) throws(CommandError) -> ProbeSpecification.Target {
        switch (try options.string("store"), try options.string("collection")) {
        case (let name?, nil):
            for option in ["readPreference", "readConcern", "writeConcern", "retry"] where options.value(option) != nil
            {
                throw .badValue("regions.probe: \(option) only applies to a collection, not to a store.")
            }
            return .store(try store(named: name))
        case (nil, let name?): return .collection(try Namespace(parsing: name))
        default: throw .badValue("regions.probe needs either a store or a collection.")
        }
    }

    private func readOptions(_ options: Options) throws(CommandError) -> BSONDocument {
        var document = try concern("readConcern", options)
        if let mode = options.value("readPreference")?.string {
            document.append("$readPreference", ["mode": .string(mode)])
        } else if let preference = try options.options("readPreference") {
            document.append("$readPreference", .document(preference.document))
        }
        if let preference = document["$readPreference"]?.document { _ = try ReadPreference(preference) }
        return document
    }

    private func concern(_ name: String, _ options: Options) throws(CommandError) -> BSONDocument {
        guard let concern = try options.options(name) else { return BSONDocument() }
        return BSONDocument([(name, .document(concern.document))])
    }
}
