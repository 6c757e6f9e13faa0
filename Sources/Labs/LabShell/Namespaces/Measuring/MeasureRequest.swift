import BSON
import LabSandbox
import ShardCluster
import ShellSyntax
package import Signatures
import SimKernel
import Wording

let measureRequestMethod = Method(
    "measureRequest", [.function("f"), .options(RequestOptions.all, "options").optional], .reads,
    "Runs a function on a copy of the cluster, and counts its commands, the shards that they need, and the documents and bytes that it reads and writes. The scene documents draws them.",
    example: "measureRequest(() => db.a.findOne({ _id: 1 }), { budget: { shards: 1 } })"
) { machine, call in
    try machine.measureRequest(call)
}

/// What a running `measureRequest` has counted, on whichever copy of the sandbox.
final class RequestMeter {
    let accesses: AccessLog = AccessLog()
    var commands: Int = 0

    var costs: [MeasuredRequest.Measure: Int] {
        [
            .commands: commands, .shards: accesses.shards.count,
            .documentsRead: accesses.read.count, .bytesRead: accesses.read.values.reduce(0, +),
            .documentsWritten: accesses.written.count, .bytesWritten: accesses.written.values.reduce(0, +),
        ]
    }

    /// The first count that is over its limit, or that has a limit and is incomplete.
    func excess(over budget: [CostMeasure: Int]) -> BudgetExcess? {
        let costs = costs
        for measure in CostMeasure.allCases {
            guard let limit = budget[measure], let amount = costs[measure] else { continue }
            guard accesses.isComplete(for: measure) else {
                return BudgetExcess(measure: measure, phrase: phrase(forIncomplete: measure, limit: limit))
            }
            guard amount > limit else { continue }
            return BudgetExcess(measure: measure, phrase: "\(measure.phrase(amount)) (budget: \(limit))")
        }
        return nil
    }

    private func phrase(forIncomplete measure: CostMeasure, limit: Int) -> String {
        let isRead = measure == .documentsRead || measure == .bytesRead
        if !isRead, accesses.hasOplogGap { return "writes more than the oplog holds, which is too much to measure" }
        let verb = isRead ? "reads" : "writes"
        let work = "\(verb) more than \(Figure.grouped(Double(AccessLog.maxDocuments))) documents"
        let countsDocuments = measure == .documentsRead || measure == .documentsWritten
        if countsDocuments, limit <= AccessLog.maxDocuments { return "\(work) (budget: \(limit))" }
        return "\(work), which is too many to measure"
    }
}

package struct BudgetExcess: Sendable {
    package let measure: CostMeasure
    /// Such as "reads 200 documents (budget: 3)".
    package let phrase: String
}

private struct RequestOptions {
    var title: String = "The request"
    var setup: Value?
    var expected: Value?
    var budget: [MeasuredRequest.Measure: Int] = [:]

    static let all: [MethodOption] = [
        MethodOption("title", .text, "The subject of its sentences, such as \"The page of order 1\"."),
        MethodOption("setup", .other("a function"), "Prepares the copy, and is not measured."),
        MethodOption("returns", .other("any value"), "What the function must return, compared as by same."),
        MethodOption("budget", .document(limits), "The most that it may cost."),
    ]

    private static let limits: [MethodOption] = MeasuredRequest.Measure.allCases.map {
        MethodOption($0.rawValue, .integer(0...(.max)), "The limit for this field of the result.")
    }
}

extension Machine {
    fileprivate mutating func measureRequest(_ call: Call) throws(Interruption) -> Value {
        let sandbox = try simulation(for: "measureRequest", at: call.span)
        guard allowsForks else { throw measuringError("it is not available here", call) }
        guard requestMeter == nil else { throw measuringError("it cannot be nested", call) }
        let options = try requestOptions(call)
        let meter = RequestMeter()
        let original = sandbox.cluster
        var cluster = original
        sandbox.setLastMeasuredRequest(nil)
        let result = try onCopy(of: sandbox.copy) { (machine) throws(Interruption) in
            if let setup = options.setup { _ = try machine.call(setup, [], at: call.span) }
            machine.requestMeter = meter
            defer { machine.requestMeter = nil }
            let value = try machine.readingCursors(in: machine.call(call[0], [], at: call.span), at: call.span)
            cluster = try machine.simulation(for: "measureRequest", at: call.span).cluster
            return value
        }
        guard !meter.accesses.hasOplogGap else {
            throw measuringError("a command may not write more than the oplog holds", call)
        }
        guard !meter.accesses.missesReads, !meter.accesses.missesWrites else {
            let limit = Figure.grouped(Double(AccessLog.maxDocuments))
            throw measuringError("a request may read and write at most \(limit) documents each", call)
        }
        let (costs, budget) = (meter.costs, options.budget)
        let excess = meter.excess(over: budget)
        var problem = excess.map { "\(options.title) \($0.phrase)." }
        var failed = excess?.measure.rawValue
        if meter.commands == 0, budget[.commands] != 0, !budget.isEmpty || options.expected != nil {
            problem = "\(options.title) sends no command, so it does not use the database."
            failed = MeasuredRequest.Measure.commands.rawValue
        }
        if let expected = options.expected, let difference = try difference(result, expected, at: call.span) {
            problem = "\(options.title) returns a wrong result: \(difference).".abridged(maxBytes: RaceRun.maxTextBytes)
            failed = "returns"
        }
        sandbox.setLastMeasuredRequest(
            MeasuredRequest(
                title: options.title, costs: costs, budget: budget, problem: problem, accesses: meter.accesses,
                cluster: cluster, original: original))
        var fields: [(String, Value)] = [("value", result)]
        fields += MeasuredRequest.Measure.allCases.map { ($0.rawValue, .number(Double(costs[$0, default: 0]))) }
        fields.append(
            ("shardNames", try array(meter.accesses.shards.map { cluster[$0].name }.sorted().map { .string($0) })))
        fields.append(("failed", failed.map { .string($0) } ?? .null))
        fields.append(("problem", problem.map { .string($0) } ?? .null))
        return try document(fields)
    }

    private mutating func requestOptions(_ call: Call) throws(Interruption) -> RequestOptions {
        var options = RequestOptions()
        guard !call[1].isNullish else { return options }
        for (key, value) in try fields(of: call[1], at: call.span) where key == "returns" || !value.isNullish {
            switch key {
            case "title": options.title = string(value).abridged(maxBytes: RaceRun.maxTextBytes)
            case "returns": options.expected = value
            case "setup":
                guard isCallable(value) else { throw measuringError("setup must be a function", call) }
                options.setup = value
            case "budget":
                guard isDocument(value) else { throw measuringError("budget must be a document", call) }
                for (name, limit) in try fields(of: value, at: call.span) {
                    guard let measure = MeasuredRequest.Measure(rawValue: name) else {
                        throw measuringError("there is no budget for \(name)", call)
                    }
                    guard let amount = Int(exactly: try number(of: limit)), amount >= 0 else {
                        throw measuringError("budget.\(name) must be a whole number, 0 or more", call)
                    }
                    options.budget[measure] = amount
                }
            default: throw measuringError("there is no option \(key)", call)
            }
        }
        return options
    }

    private func measuringError(_ problem: String, _ call: Call) -> Interruption {
        .error(ShellError("", "measureRequest: \(problem).", at: call.span))
    }

    /// Runs a command, and counts it if a request is being measured.
    mutating func runMeasuring(_ command: BSONDocument, on database: String) -> BSONDocument {
        guard let meter = requestMeter, let sandbox = world.simulation else { return run(command, on: database) }
        meter.commands += 1
        let ends = sandbox.cluster.oplogEnds
        sandbox.setAccessLog(meter.accesses)
        let reply = run(command, on: database)
        sandbox.setAccessLog(nil)
        // The shards may apply a commit after its reply.
        if command.firstKey == "commitTransaction" { try? sandbox.wait(.milliseconds(100), eachSecond: nil) }
        meter.accesses.noteWrites(in: sandbox.cluster, after: ends)
        return reply
    }
}

extension MeasuredRequest.Measure {
    fileprivate func phrase(_ amount: Int) -> String {
        switch self {
        case .commands: "sends \(counted(amount, "command"))"
        case .shards: "needs \(counted(amount, "shard"))"
        case .documentsRead: "reads \(counted(amount, "document"))"
        case .bytesRead: "reads \(counted(amount, "byte"))"
        case .documentsWritten: "writes \(counted(amount, "document"))"
        case .bytesWritten: "writes \(counted(amount, "byte"))"
        }
    }
}
