import LabSandbox
import ShardCluster
import ShellSyntax
import SimKernel

extension Machine {
    /// Runs the statements of an input or a script, and lets the cluster settle between them.
    mutating func runSettling(_ statements: [Statement]) throws(Interruption) {
        try hoistFunctions(of: statements)
        for statement in statements {
            try settle()
            // The test's arguments are the lab's, whatever the learner has declared.
            if statement.span.start == testTextStart { runsLabCode = true }
            _ = try run(statement)
        }
    }

    /// Lets the sandbox's `settle` pass if a member was started, stopped or reconfigured since the last call.
    mutating func settle() throws(Interruption) {
        guard let sandbox = world.simulation, let span = sandbox.settlingTime else { return }
        defer { settledChanges = sandbox.membershipChanges }
        guard let settledChanges, settledChanges != sandbox.membershipChanges else { return }
        try waitAndReport(span, at: SourceSpan(start: 0, end: 0))
    }

    /// Says so if a process could start only because its predecessor finished its shutdown during `settle`.
    ///
    /// - Parameter before: The hosts before the start.
    mutating func reportSavedStart(of index: Int, before: ServerRegistry, _ context: HostContext) throws(Interruption) {
        let process = context.servers.processes[index]
        guard let span = context.sandbox.settlingTime,
            let end = before.processes.filter({ $0.name == process.name }).compactMap(\.stopsAt).max(),
            end > context.sandbox.now - span
        else { return }
        try printNote(
            "This start worked only because the sandbox waited \(Unit.span(span)). kill returns at once, and a stopping "
                + "server keeps its port. On a real host, wait until the process has ended.")
    }

    mutating func sleep(_ call: ProgramCall, _ context: HostContext) throws(Interruption) {
        let text = call.operands[0]
        // A container's script ends with this to keep its server running.
        if text == "infinity", context.depth > 0 { return }
        let units: [Character: Double] = ["s": 1, "m": 60, "h": 3_600, "d": 86_400]
        let unit = text.last.flatMap { units[$0] }
        guard let number = Double(text.dropLast(unit == nil ? 0 : 1)), number >= 0,
            let span = Micros(exactly: (number * (unit ?? 1) * 1e6).rounded())
        else { throw .failure("sleep: invalid time interval '\(text)'") }
        if context.isInLoop { try wait(span, at: context.span) } else { try waitAndReport(span, at: context.span) }
    }

    mutating func wait(_ span: Micros, at place: SourceSpan) throws(Interruption) {
        state.client.calls.count(.waits)
        try pass(span, Call(receiver: .undefined, arguments: [], span: place))
        try countWork(at: place)
    }

    private mutating func waitAndReport(_ span: Micros, at place: SourceSpan) throws(Interruption) {
        let outer = waiting
        defer { waiting = outer }
        waiting = WaitRecord()
        beginWaiting()
        try wait(span, at: place)
        try printNote(waitSummary(stating: span))
    }
}
