import LabSandbox
import ShellSyntax
import Signatures
import SimKernel

/// An argument of `testRace`.
struct RaceCase {
    struct Request {
        let title: String
        let run: Value
        var atEnd: Value?
    }

    let a: Request
    var b: Request?
    var later: [Request] = []
    var setup: Value?
    var always: Value?
    var atEnd: Value?
    var kinds: [RaceReport.Kind] = RaceReport.Kind.allCases
    var stall: Micros = .minutes(2)

    static let options: [MethodOption] = [
        MethodOption("a", .other("a function, or { title, run }"), "The request that is paused and killed."),
        MethodOption("b", .other("a function, or { title, run }"), "The request that runs in between."),
        MethodOption("always", .other("a function"), "Returns true, or what is wrong, after each write."),
        MethodOption("atEnd", .other("a function"), "Returns true, or what is wrong, after the requests."),
        MethodOption("later", .other("an array of { title, run, atEnd }"), "Requests to try on each end state."),
        MethodOption("setup", .other("a function"), "Prepares each copy."),
        MethodOption(
            "kinds", .texts, "Which of \"concurrent\" and \"crash\" to test besides \"alone\"; both by default."),
        MethodOption("stall", .span(0...(.max)), "The long pause; 0 for none.", default: "\"2m\""),
    ]

    func includes(_ kind: RaceReport.Kind) -> Bool {
        kind == .alone || kinds.contains(kind) && (kind == .crash || b != nil)
    }
}

extension Machine {
    mutating func raceCase(_ given: Value, _ call: Call) throws(Interruption) -> RaceCase {
        guard isDocument(given) else { throw raceError("each case must be a document", call) }
        var test = RaceCase(a: try request(try member(given, "a", at: call.span), "a", call))
        for (key, value) in try fields(of: given, at: call.span) where key != "a" && !value.isNullish {
            switch key {
            case "b": test.b = try request(value, key, call)
            case "setup": test.setup = try callable(value, key, call)
            case "always": test.always = try callable(value, key, call)
            case "atEnd": test.atEnd = try callable(value, key, call)
            case "stall": test.stall = isTruthy(value) ? try span(value, named: key, call) : 0
            case "later":
                for item in try elements(of: value, at: call.span) { test.later.append(try request(item, key, call)) }
            case "kinds":
                let names = try elements(of: value, at: call.span)
                test.kinds = names.compactMap { RaceReport.Kind(rawValue: string($0)) }
                guard test.kinds.count == names.count else {
                    throw raceError("kinds must be an array of \"alone\", \"concurrent\" and \"crash\"", call)
                }
            default: throw raceError("there is no option \(key)", call)
            }
        }
        guard test.always != nil || test.atEnd != nil else { throw raceError("a case needs always or atEnd", call) }
        return test
    }

    private mutating func request(_ given: Value, _ name: String, _ call: Call) throws(Interruption) -> RaceCase.Request
    {
        guard isDocument(given) else { return RaceCase.Request(title: "", run: try callable(given, name, call)) }
        let title = try member(given, "title", at: call.span)
        let run = try member(given, "run", at: call.span)
        let atEnd = try member(given, "atEnd", at: call.span)
        return RaceCase.Request(
            title: string(title).abridged(maxBytes: RaceRun.maxTextBytes), run: try callable(run, name + ".run", call),
            atEnd: atEnd.isNullish ? nil : try callable(atEnd, name + ".atEnd", call))
    }

    private func callable(_ value: Value, _ name: String, _ call: Call) throws(Interruption) -> Value {
        guard isCallable(value) else { throw raceError("\(name) must be a function", call) }
        return value
    }

    func raceError(_ problem: String, _ call: Call) -> Interruption {
        .error(ShellError("", "testRace: \(problem).", at: call.span))
    }
}
