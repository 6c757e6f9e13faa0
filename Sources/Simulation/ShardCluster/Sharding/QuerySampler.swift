import BSON
import QueryLanguage
import SimKernel

/// The queries of a collection that routers have sampled for analyzeShardKey.
struct QuerySampler: Sendable {
    struct Sample: Sendable {
        /// The command's name, by which analyzeShardKey groups samples.
        let command: String
        let filter: BSONDocument
        let isMulti: Bool
        /// The fields that an update may change.
        let changed: [FieldPath]
    }

    /// Nil while sampling is off. Existing samples are kept.
    var samplesPerSecond: Double?
    private(set) var samples: [Sample] = []
    /// A token bucket: how many samples may still be taken, and when that was last updated.
    private var allowance = 0.0
    private var since: Micros = 0

    static let highestRate = 50.0
    /// At this many samples, the older half is dropped.
    private static let limit = 10_000

    mutating func start(_ rate: Double, at now: Micros) {
        samplesPerSecond = rate
        (allowance, since) = (max(1, rate), now)
    }

    mutating func add(_ sample: @autoclosure () -> Sample, at now: Micros) {
        guard let rate = samplesPerSecond else { return }
        allowance = min(max(1, rate), allowance + rate * Double(now - since) / 1_000_000)
        since = now
        guard allowance >= 1 else { return }
        allowance -= 1
        if samples.count >= Self.limit { samples.removeFirst(Self.limit / 2) }
        samples.append(sample())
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
        var sampler = querySamplers[name] ?? QuerySampler()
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

    /// Adds a command's queries to the samples of its collection. O(1) while nothing is sampled.
    mutating func sample(_ request: CommandRequest) {
        guard !querySamplers.isEmpty, case .router = request.node, let target = request.definition?.target,
            let name = try? request.namespace(), querySamplers.contains(name)
        else { return }
        let document = request.document
        let moment = now
        _ = querySamplers.update(name) { sampler in
            switch target {
            case .newDocuments, .operations: return
            case .filter, .pipeline:
                sampler.add(
                    QuerySampler.Sample(
                        command: request.name, filter: target.documents(in: document).first ?? [:], isMulti: false,
                        changed: Self.changedFields(document["update"])), at: moment)
            case .statements(let field):
                for statement in document[field]?.array?.compactMap(\.document) ?? [] {
                    sampler.add(
                        QuerySampler.Sample(
                            command: request.name, filter: statement["q"]?.document ?? [:],
                            isMulti: statement["multi"]?.truthy == true || statement["limit"]?.int64 == 0,
                            changed: Self.changedFields(statement["u"])), at: moment)
                }
            }
        }
    }

    /// The paths in an update's operators; none for replacements and pipelines.
    private static func changedFields(_ update: BSONValue?) -> [FieldPath] {
        (update?.document ?? [:]).flatMap { name, operand -> [FieldPath] in
            name.hasPrefix("$") ? (operand.document?.keys ?? []).map(FieldPath.init) : []
        }
    }
}
