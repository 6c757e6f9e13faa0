import BSON
import LabSandbox
import ShardCluster
import ShellSyntax
import Signatures
import SimKernel

/// The function that `meanwhile` calls periodically while a command runs.
struct Monitor {
    let function: Value
    let span: SourceSpan
    let every: Micros
    /// The time of the next call.
    var next: Micros
    /// The last text printed. A result is only printed if it differs.
    var shown = ""
    var error: Interruption?
}

let meanwhileMethod = Method(
    "meanwhile", [.function("command"), .function("look"), .document("options").optional], .readsOrWrites,
    "Runs a command and monitors the cluster meanwhile. Calls the second function every minute, or at the interval given as every, and prints its result when it changes. That function runs on a copy of the cluster, so its writes are discarded, except that it can abort or commit a resharding.",
    example: "meanwhile(() => sh.reshardCollection(\"shop.orders\", { region: 1 }), () => db.currentOp().inprog.length)"
) { machine, call in
    _ = try machine.simulation(for: "meanwhile", at: call.span)
    var every: Micros = .minutes(1)
    for (key, value) in try machine.fields(of: call[2].isNullish ? try machine.document([]) : call[2], at: call.span) {
        guard key == "every" else {
            throw Interruption.error(
                ShellError("", "meanwhile has no option \(key).", at: call.span, remedy: "The only option is every."))
        }
        every = max(1_000, try machine.span(value, named: key, call))
    }
    let outer = machine.monitor
    machine.monitor = Monitor(function: call[1], span: call.span, every: every, next: machine.world.now + every)
    defer { machine.monitor = outer }
    let result = try machine.call(call[0], [], at: call.span)
    if let error = machine.monitor?.error { throw error }
    return result
}

extension Machine {
    /// Sends a command, and calls the monitor periodically until the reply arrives.
    mutating func run(_ command: BSONDocument, on database: String) -> BSONDocument {
        let node = connection.node
        state.client.scenario?.note(command, byLab: runsLabCode)
        guard let world = world.simulation else { return world.run(command, database: database, on: node) }
        world.logWrites(as: writeVisibility)
        guard let monitor, !isOnCopy else {
            guard let report = reportSecond else { return world.run(command, database: database, on: node) }
            let second: Micros = .seconds(1 as Int64)
            return world.run(command, database: database, on: node, every: second, from: world.now + second) {
                report($0)
            }
        }
        return world.run(command, database: database, on: node, every: monitor.every, from: monitor.next) { sandbox in
            if let request = self.runMonitor(at: sandbox) { sandbox.apply(request) }
        }
    }

    /// Lets time pass with `wait`, and calls a monitor in between.
    mutating func waitMonitoring(
        _ span: Micros, _ wait: (inout Machine, Micros) throws(Interruption) -> Void
    ) throws(Interruption) {
        let end = world.now.addingReportingOverflow(span).partialValue
        while let next = monitor?.next, let simulation = world.simulation, !isOnCopy, next <= end, !stop.isRequested {
            try wait(&self, max(next - world.now, 0))
            if let request = runMonitor(at: simulation.copy) { simulation.apply(request) }
        }
        try wait(&self, monitor == nil ? span : max(end - world.now, 0))
    }

    /// Calls the monitor on a copy of the cluster, so that it can't disturb the command.
    ///
    /// - Returns: Its request to end a resharding, which is the one change that takes effect.
    private mutating func runMonitor(at sandbox: Sandbox) -> Resharding.Request? {
        guard var current = monitor else { return nil }
        current.next = sandbox.now + current.every
        monitor = current
        guard current.error == nil else { return nil }
        var request: Resharding.Request?
        do throws(Interruption) {
            var brief: Brief?
            let shown = try onCopy(of: sandbox) { (machine) throws(Interruption) in
                let calls = machine.state.client.calls
                let value = try machine.call(current.function, [], at: current.span)
                let last = machine.world.simulation?.cluster.lastReshardingRequest
                if last != sandbox.cluster.lastReshardingRequest { request = last }
                let text = try machine.resultText(value)
                if machine.state.client.calls.attempts > calls.attempts + (request == nil ? 0 : 1) {
                    try machine.warn(
                        "Warning: the second function of meanwhile runs on a copy of the cluster, so its changes are discarded."
                    )
                }
                guard let text else { return .undefined }
                brief = try machine.brief(of: value, whole: text)
                return .string(text)
            }
            guard case .string(let text) = shown, text != current.shown else { return request }
            try print(text, brief: brief)
            monitor?.shown = text
        } catch {
            monitor?.error = error
        }
        return request
    }
}
