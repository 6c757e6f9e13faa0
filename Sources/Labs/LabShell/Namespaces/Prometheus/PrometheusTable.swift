import BSON
import CloudPlatform
import LabSandbox
import PlatformCore
import PromQL
import QueryLanguage
import Signatures
import TrafficModel

private let expression = Parameter.of(.stringOrDocument, "expression")

private func time(_ name: String, _ summary: String) -> MethodOption {
    MethodOption(name, .other("a Date, or seconds since 1970"), summary)
}

private let period: [MethodOption] = [
    time("start", "The beginning; by default that of the recording."), time("end", "The end; by default now."),
]

private let expectation: [MethodOption] = [
    MethodOption(
        "events",
        .documents([
            MethodOption("name", .text, "Its label in the graph."), time("start", "When it began."),
            time("end", "When it ended."),
            MethodOption(
                "page", .choice(RuleTest.Event.Paging.allCases.map(\.rawValue)), "Whether an alert should fire.",
                default: "\"must\""),
        ]), "What happened, at most \(PrometheusCall.maxEvents) events. Firing at any other time is a false page."),
    MethodOption("within", .span(0...86_400_000_000), "How soon an alert must fire.", default: "\"10m\""),
    MethodOption("grace", .span(0...86_400_000_000), "How long it may fire after its event.", default: "\"10m\""),
    MethodOption(
        "ignore", .names("a document of labels"),
        #"An alert with these labels, such as { severity: "ticket" }, is not a page."#),
    MethodOption(
        "offsets", .integer(1...Int64(PromQLLimits.offsets)),
        "At how many evenly spaced offsets within their interval the rules must pass.", default: "1"),
]

/// These methods are not the platform's, because rule files need the YAML parser.
let prometheusTable: MemberTable = namespace(
    "prometheus", "PromQL and alerting rules over the services' metrics, in a sandbox with prometheus: true",
    [
        prometheusMethod(
            "query", [expression, .options([time("time", "When to evaluate it; by default now.")]).optional],
            "Evaluates PromQL, given as text or as { file }, like Prometheus's HTTP API.",
            example: #""sum(rate(http_requests_total[5m]))""#,
            fields: ["resultType": "vector, scalar or matrix", "result": "the series, with their values as text"]
        ) { try $0.query() },
        prometheusMethod(
            "graph", [expression, .options(period).optional], "Draws PromQL over time in the scene prometheus.",
            example: #""up""#, fields: ["series": "how many there are", "hints": "likely mistakes"]
        ) { try $0.graph() },
        prometheusMethod(
            "testRules", [.string("file"), .options(period + expectation).optional],
            "Evaluates a file of rules over the recording, and draws when its alerts fire.",
            example: #""rules.yml""#,
            fields: [
                "passed": "whether every incident paged in time, and nothing else did",
                "rules": "the names of the alerting rules", "uses": "the metrics and functions in the expressions",
                "alerts": "each with alert, labels, activeAt, firingAt and endedAt",
                "incidents": "each with name, pagedAfterSeconds and inTime",
                "falsePages": "each with alert, start and end", "hints": "likely mistakes",
            ]
        ) { try $0.testRules() },
        prometheusMethod("metrics", [.string("server")], "Returns a server's metrics page.", example: #""web-1""#) {
            let server = try $0.arguments.string(0, "a server's name")
            return PrometheusCall.Reply(value: .string(try $0.sandbox.copy.platform.traffic.metricsPage(of: server)))
        },
    ])

private func prometheusMethod(
    _ name: String, _ parameters: [Parameter], _ summary: String, example: String,
    fields: KeyValuePairs<String, String> = [:],
    body: @escaping @Sendable (PrometheusCall) throws -> PrometheusCall.Reply
) -> Method {
    let method = "prometheus." + name
    return Method(name, parameters, .reads, summary, example: "\(method)(\(example))", fields: fields) {
        machine, call in
        let sandbox = try machine.simulation(for: method, at: call.span)
        try machine.step(ShellLimits.commandSteps, at: call.span)
        let values = try call.arguments.map { try machine.bson(of: $0, at: call.span) }
        try machine.checkMarks(in: .array(values), at: call.span)
        let arguments = Arguments(method, values, parameters: parameters)
        let outcome = Result {
            try body(try PrometheusCall(arguments, on: sandbox))
        }
        try machine.countWork(at: call.span)
        do {
            let reply = try outcome.get()
            for warning in reply.warnings { try machine.warn(warning) }
            let value = machine.value(of: reply.value, plain: true)
            try machine.step(machine.size(of: value) / 4, at: call.span)
            return reply.caption.map { machine.captioned(value, $0) } ?? value
        } catch let error as CommandError {
            throw Interruption.error(ShellError(error, of: method, at: call.span))
        }
    }
}
