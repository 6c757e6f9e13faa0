import BSON
import CloudPlatform
import LabSandbox
import PlatformCore
import QueryLanguage
import ShardCluster
import ShellSyntax
import Signatures
import SimKernel

extension Machine {
    mutating func span(_ value: Value, named name: String, _ call: Call) throws(Interruption) -> Micros {
        do {
            let duration: BSONValue = try bson(of: value, at: call.span)
            try checkMarks(in: duration, at: call.span)
            return try Span.parse(DurationSpelling.normalized(duration), named: name)
        } catch let error as CommandError {
            throw .error(ShellError("", error.message, at: call.span))
        } catch let interruption as Interruption {
            throw interruption
        } catch {
            throw .error(ShellError("", "\(name) is not a valid duration.", at: call.span))
        }
    }

    /// Lets time pass and reports each second of it.
    mutating func pass(_ span: Micros, _ call: Call) throws(Interruption) {
        try step(50, at: call.span)
        try passing(span, at: call.span) { (machine, span) throws(Interruption) in
            try machine.waitMonitoring(span) { (machine, span) throws(Interruption) in
                try machine.waitUnmonitored(span, at: call.span)
            }
        }
    }

    private func waitUnmonitored(_ span: Micros, at place: SourceSpan) throws(Interruption) {
        do throws(CommandError) {
            let eachSecond = isOnCopy ? nil : eachSecond
            let report = reportSecond
            let makeSampler =
                spectatedSecond == .forkSecond ? spectator?.forkSampler : isOnCopy ? nil : spectator?.sampler
            let sampler = makeSampler?(world.now, world.now + min(span, Limits.wait))
            if eachSecond != nil || report != nil {
                try world.wait(span, sampler: sampler) { sandbox in
                    eachSecond?(sandbox)
                    report?(sandbox)
                    return true
                }
            } else {
                try world.wait(span, sampler: sampler, eachSecond: nil)
            }
        } catch {
            throw .error(ShellError(error, at: place))
        }
        // No time passes after a stop, so a caller that waits in a loop would never end.
        if stop.isRequested { throw .error(.limit("Stopped.", at: place, remedy: "")) }
    }
}

private let waitMethod = Method(
    "wait", [.span("span")], .waits, "Lets virtual time pass and prints what happened in the meantime.",
    example: "wait(\"15m\")"
) { machine, call in
    let span = try machine.span(call[0], named: "wait", call)
    machine.beginWaiting()
    try machine.countRaceAction()
    try machine.pass(span, call)
    return .string(machine.world.remote == nil ? machine.waitSummary() : "\(Unit.span(span)) passed.")
}

private let waitUntilMethod = Method(
    "waitUntil", [.function("condition"), .document("options").optional], .waits,
    "Waits until a condition holds: true, or false after the timeout (2h by default). The condition is checked every second, or at the interval given as every.",
    example: "waitUntil(() => cluster.balanced(\"shop.orders\"), { timeout: \"1h\" })"
) { machine, call in
    var timeout: Micros = .hours(2)
    var every: Micros = .seconds(1 as Int64)
    for (key, value) in try machine.fields(of: call[1].isNullish ? try machine.document([]) : call[1], at: call.span) {
        switch key {
        case "timeout": timeout = try machine.span(value, named: key, call)
        case "every": every = max(1_000, try machine.span(value, named: key, call))
        default:
            throw Interruption.error(
                ShellError(
                    "", "waitUntil has no option \(key).", at: call.span, remedy: "Valid options: timeout, every."))
        }
    }
    machine.beginWaiting()
    let end = machine.world.now + timeout
    while true {
        if isTruthy(try machine.call(call[0], [], at: call.span)) { return .bool(true) }
        guard machine.world.now < end else { return .bool(false) }
        try machine.pass(min(every, end - machine.world.now), call)
    }
}

private let startMethod = Method(
    "start", [.function("f")], .reads, "The result of a function on the cluster as it was when the step began.",
    example: "start(() => cluster.shards().length)"
) { machine, call in
    _ = try machine.simulation(for: "start", at: call.span)
    guard let snapshot = machine.startSnapshot?.value else {
        throw Interruption.error(
            ShellError(
                "", "start() is not available here.", at: call.span,
                remedy: "Use it in a step's commands and checks."))
    }
    return try machine.onCopy(of: snapshot) { (machine) throws(Interruption) in
        try machine.call(call[0], [], at: call.span)
    }
}

private let forkMethod = Method(
    "fork", [.function("f")], .reads,
    "The result of a function on a copy of the cluster, which is then discarded.",
    example: "fork(() => { sh.addShard(\"x\"); wait(\"1h\"); return cluster.shards() })"
) { machine, call in
    guard machine.allowsForks else {
        throw Interruption.error(ShellError(CommandError.badValue("fork is not available here."), at: call.span))
    }
    return try machine.onCopy(of: try machine.simulation(for: "fork", at: call.span).copy, isFork: true) {
        (machine) throws(Interruption) in
        try machine.call(call[0], [], at: call.span)
    }
}

let timeFunctions: [Method] = [waitMethod, waitUntilMethod, startMethod, forkMethod, meanwhileMethod]
