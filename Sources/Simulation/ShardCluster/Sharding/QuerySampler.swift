import BSON
import QueryLanguage
import ShardStorage
import SimKernel

/// The queries of a collection that were sampled for analyzeShardKey.
struct QuerySampler: Sendable {
    /// Nil while sampling is off. Existing samples are kept.
    var samplesPerSecond: Double?
    private(set) var samples: [SampledQuery] = []
    private var bytes: Int = 0
    private var ids: Generator
    /// A token bucket: how many samples may still be taken, and when that was last updated.
    private var allowance = 0.0
    private var since: Micros = 0

    static let highestRate = 50.0
    /// At this many samples or bytes, the older half is dropped.
    private static let limit = 10_000
    private static let maxBytes: Int = 16 << 20

    init(seed: UInt64) { ids = Generator(seed: seed) }

    mutating func start(_ rate: Double, at now: Micros) {
        samplesPerSecond = rate
        (allowance, since) = (max(1, rate), now)
    }

    /// Whether the next query is sampled.
    mutating func admit(at now: Micros) -> Bool {
        guard let rate = samplesPerSecond else { return false }
        allowance = min(max(1, rate), allowance + rate * Double(now - since) / 1_000_000)
        since = now
        guard allowance >= 1 else { return false }
        allowance -= 1
        return true
    }

    /// Adds the query that was just admitted.
    mutating func add(_ name: String, _ command: BSONDocument) {
        bytes += samples.last?.bytes ?? 0
        if samples.count >= Self.limit || bytes >= Self.maxBytes {
            samples = samples.suffix(samples.count / 2)
            bytes = samples.reduce(0) { $0 + $1.bytes }
        }
        samples.append(
            SampledQuery(id: .uuid(ids.next(), ids.next()), time: since, commandName: name, command: command))
    }

    /// Records an effect of the last sample.
    mutating func noteChange(from old: BSONDocument, to new: BSONDocument) {
        samples[samples.count - 1].noteChange(from: old, to: new)
    }
}

extension Cluster {
    /// configureQueryAnalyzer: starts or stops the sampling of a collection's queries.
    mutating func configureQueryAnalyzer(_ request: CommandRequest) throws(CommandError) -> CommandOutcome {
        let arguments = try CommandArguments(request, fields: ["mode", "samplesPerSecond"])
        let name = try arguments.namespace()
        let mode = try arguments.require(arguments.string("mode"), "mode")
        guard ["full", "off"].contains(mode) else {
            throw .badValue("Enumeration value '\(mode)' for field '\(request.calledAs).mode' is not a valid value.")
        }
        let rate = arguments["samplesPerSecond"]?.double
        try Self.check(rate, mode)
        guard catalog.database(name.database) != nil else {
            throw .namespaceNotFound("database \(name.database) not found")
        }
        guard exists(name) else { throw .namespaceNotFound("Namespace \(name) does not exist") }
        let old = querySamplers[name]?.samplesPerSecond
        var sampler = querySamplers[name] ?? QuerySampler(seed: trace.value)
        if let rate { sampler.start(rate, at: now) } else { sampler.samplesPerSecond = nil }
        querySamplers[name] = sampler
        var reply: BSONDocument = ["newConfiguration": .document(Self.configuration(rate))]
        if let old { reply.append("oldConfiguration", .document(Self.configuration(old))) }
        return .reply(success(reply), latency: CommandCosts.metadata)
    }

    private static func configuration(_ rate: Double?) -> BSONDocument {
        rate.map { ["mode": "full", "samplesPerSecond": .double($0)] } ?? ["mode": "off"]
    }

    /// - Throws: InvalidOptions (72).
    private static func check(_ rate: Double?, _ mode: String) throws(CommandError) {
        guard let rate else {
            guard mode == "off" else {
                throw .invalidOptions("'samplesPerSecond' must be specified when 'mode' is not \"off\"")
            }
            return
        }
        guard mode != "off" else {
            throw .invalidOptions("Cannot specify 'samplesPerSecond' when 'mode' is \"off\"")
        }
        guard rate > 0 else { throw .invalidOptions("'samplesPerSecond' must be greater than 0") }
        guard rate <= QuerySampler.highestRate else {
            throw .invalidOptions("'samplesPerSecond' must be less than or equal to 50")
        }
    }

    /// The documents of `$listSampledQueries`.
    func sampledQueries(_ operand: BSONValue) throws(CommandError) -> [BSONDocument] {
        let stage = SourceStage.sampledQueries.rawValue
        guard let options = operand.document else { throw .location(6_876_000, "\(stage) must take a nested object") }
        let text = try CommandArguments(statement: options, at: stage, fields: ["namespace"]).string("namespace")
        let names = if let text { [try Namespace(parsing: text)] } else { querySamplers.names }
        return names.flatMap { name -> [BSONDocument] in
            let uuid = BSONBinary(subtype: 4, bytes: firstShare(of: name)?.uuid ?? [])
            return (querySamplers[name]?.samples ?? []).map {
                [
                    "_id": .binary($0.id), "ns": .string(name.text), "collectionUuid": .binary(uuid),
                    "cmdName": .string($0.commandName), "cmd": .document($0.command),
                    "expireAt": .date(VirtualDate.ms($0.time + .seconds(7 * 86_400))),
                ]
            }
        }
    }
}
