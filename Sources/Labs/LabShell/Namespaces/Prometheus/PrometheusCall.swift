import BSON
import CloudPlatform
import DataFiles
import LabSandbox
import PlatformCore
import PromQL
import QueryLanguage
import SimKernel
import TrafficModel

/// A call of a method of `prometheus`.
struct PrometheusCall {
    struct Reply {
        let value: BSONValue
        var warnings: [String] = []
        /// What the shell shows instead of the value.
        var caption: String?
    }

    static let maxEvents: Int = 100
    private static let maxTitleBytes: Int = 50
    private static let minute: Int64 = 60_000
    /// Rules are evaluated this long after each full minute, between two scrapes.
    private static let evaluationOffsetMs: Int64 = 5_000
    /// The years 1970 to 9999.
    private static let validSeconds: ClosedRange<Double> = 0...253_402_300_799

    let arguments: Arguments
    let sandbox: SandboxPointer
    private let recording: Recording

    init(_ arguments: Arguments, on sandbox: SandboxPointer) throws(CommandError) {
        guard let recording = sandbox.copy.platform.traffic.recording?.value else {
            throw .badValue("This sandbox has no Prometheus. A lab turns it on with sandbox: { prometheus: true }.")
        }
        guard !recording.hasTooManySeries else {
            throw .badValue("Prometheus has stopped at its limit of \(Recording.maxSeries) series.")
        }
        self.arguments = arguments
        self.sandbox = sandbox
        self.recording = recording
    }

    func query() throws(CommandError) -> Reply {
        let time = try time("time", in: try arguments.options(1)) ?? sandbox.date
        let result = try evaluate(try expression()) { expression throws(PromQLError) in
            try QueryResult(of: expression, over: recording.series, at: time)
        }
        return Reply(value: result.value.reply(at: time), warnings: result.hints.map { "Hint: " + $0 })
    }

    func graph() throws(CommandError) -> Reply {
        let minutes = try minutes(in: try arguments.options(1))
        let stride = 1 + minutes.count / 500
        let grid = TimeGrid(
            start: minutes.start, step: minutes.step * Int64(stride), count: 1 + (minutes.count - 1) / stride)
        let source = try expression()
        var graph = try evaluate(source) { expression throws(PromQLError) in
            try Graph(of: expression, over: recording.series, on: grid)
        }
        let title = source.text.split(whereSeparator: \.isWhitespace).joined(separator: " ")
        if title.utf8.count <= Self.maxTitleBytes { graph.title = title }
        return show(graph)
    }

    func testRules() throws(CommandError) -> Reply {
        let dialect: YAMLFile.Dialect = sandbox.copy.rules.hasLenientYAML ? .lenient : .goYAML
        let file = try RuleFile(try file(try arguments.string(0, "the file's name")), as: dialect)
        let options = try arguments.options(1)
        let grid = try minutes(in: options)
        guard grid.count <= PromQLLimits.steps else {
            throw .badValue("Rules can be tested over at most \(PromQLLimits.steps) minutes. Set start and end.")
        }
        let expectation = try expectation(in: options)
        let graph: Graph
        do {
            graph = try Graph(of: file.rules, expecting: expectation, over: recording.series, on: grid)
        } catch {
            throw file.locate(error)
        }
        return show(graph, names: Set(file.rules.flatMap(\.expression.names)).sorted())
    }

    private func show(_ graph: Graph, names: [String] = []) -> Reply {
        sandbox.show(graph)
        let caption = [graph.summary] + graph.hints.map { "Hint: " + $0 }
        return Reply(value: graph.reply(names: names), caption: caption.joined(separator: "\n"))
    }

    private func expression() throws(CommandError) -> SourceFile {
        guard arguments.value(0)?.document == nil else { return try file(try arguments.named(0, "file")) }
        return SourceFile(name: "query", text: try arguments.string(0, "an expression"))
    }

    private func evaluate<Result>(_ source: SourceFile, _ body: (PromQLExpression) throws(PromQLError) -> Result)
        throws(CommandError) -> Result
    {
        do {
            return try body(try PromQLExpression(parsing: source.text))
        } catch {
            throw source.locate(error)
        }
    }

    private func file(_ name: String) throws(CommandError) -> SourceFile {
        SourceFile(name: name, text: try sandbox.copy.platform.readFile(name))
    }

    /// The evaluations between `start` and `end`, as far as they have been recorded.
    private func minutes(in options: Options) throws(CommandError) -> TimeGrid {
        let recorded = recording.start ?? sandbox.date
        let start = max(try time("start", in: options) ?? recorded, recorded)
        let end = min(try time("end", in: options) ?? sandbox.date, sandbox.date)
        let first =
            (start - Self.evaluationOffsetMs + Self.minute - 1) / Self.minute * Self.minute
            + Self.evaluationOffsetMs
        guard first <= end else {
            throw .badValue("Nothing has been recorded in this time. Start a service, and wait for a few minutes.")
        }
        return TimeGrid(start: first, step: Self.minute, count: 1 + Int((end - first) / Self.minute))
    }

    private func expectation(in options: Options) throws(CommandError) -> RuleTest.Expectation {
        let documents = try options.documents("events")
        guard documents.count <= Self.maxEvents else { throw .badValue("A test has at most \(Self.maxEvents) events.") }
        let events = try documents.map { event throws(CommandError) -> RuleTest.Event in
            guard let start = try time("start", in: event), let end = try time("end", in: event), start <= end else {
                throw .badValue("\(event.owner): each event needs a start, and an end that is not before it.")
            }
            return RuleTest.Event(
                name: try event.required("name"), start: start, end: end,
                paging: try event.choice("page", of: RuleTest.Event.Paging.self) ?? .must)
        }
        return RuleTest.Expectation(
            events: events, withinMs: (try options.span("within") ?? .minutes(10)) / 1_000,
            graceMs: (try options.span("grace") ?? .minutes(10)) / 1_000,
            ignored: LabelSet(try options.pairs("ignore")), offsets: Int(try options.integer("offsets") ?? 1))
    }

    /// Milliseconds since 1970.
    private func time(_ key: String, in options: Options) throws(CommandError) -> Int64? {
        guard let value = options.value(key) else { return nil }
        let seconds = if case .date(let ms) = value { Double(ms) / 1_000 } else { value.double ?? .nan }
        guard Self.validSeconds.contains(seconds) else {
            throw .badValue("\(options.owner): \(key) must be a Date, or seconds since 1970.")
        }
        return Int64((seconds * 1_000).rounded())
    }
}
