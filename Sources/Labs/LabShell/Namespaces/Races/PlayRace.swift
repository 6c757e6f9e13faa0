import BSON
import CloudPlatform
import LabSandbox
import ShardCluster
import ShellSyntax
import SimKernel
import Wording

/// Plays one order. There are no threads: B is called from within the command at which A pauses.
extension Machine {
    mutating func play(_ run: RaceRun) throws(Interruption) {
        try onCopy(for: run) { (machine) throws(Interruption) in
            if let setup = run.test.setup { _ = try machine.call(setup, [], at: run.call.span) }
            try machine.playRequests(run)
            for request in run.test.later where !run.isOver {
                let history = run.history
                try machine.onCopy(for: run) { (machine) throws(Interruption) in
                    try machine.perform(request, as: .c, run)
                    machine.judge(request.atEnd, run)
                }
                if !run.isOver { run.history = history }
            }
        }
        if let error = run.error { throw error }
    }

    private mutating func playRequests(_ run: RaceRun) throws(Interruption) {
        try perform(run.test.a, as: .a, run)
        // Only a transaction that has outlived its 60 seconds in the pause is retried, not one with a conflict.
        var retries = run.hasLostTransaction && run.pause >= .minutes(1)
        if case .crash(_, let runsB) = run.order, !run.isOver {
            run.note("crashes", .crash)
            if runsB { try perform(run.test.b, as: .b, run) }
            retries = true
        }
        if case .pause = run.order, run.results[.b] == nil { try perform(run.test.b, as: .b, run) }
        if retries, !run.isOver {
            run.note("is retried")
            try perform(run.test.a, as: .a, run)
        }
        // Dropping a collection changes no single document, so it has not been checked yet.
        judge(run.test.always, run)
        judge(run.test.atEnd, run)
    }

    private mutating func onCopy(for run: RaceRun, _ body: (inout Machine) throws(Interruption) -> Void)
        throws(Interruption)
    {
        let outer = (scope, depth, connection, writesUntilCrash)
        defer { (scope, depth, connection, writesUntilCrash) = outer }
        connection = state.client.connection
        writesUntilCrash = nil
        try step(ShellLimits.commandSteps, at: run.call.span)
        _ = try onCopy(of: try simulation(for: "testRace", at: nil).copy) { (machine) throws(Interruption) in
            try body(&machine)
            return .undefined
        }
    }

    private mutating func perform(_ request: RaceCase.Request?, as lane: RaceHistory.Lane, _ run: RaceRun)
        throws(Interruption)
    {
        guard let request, !run.isOver else { return }
        let outer = (scope, depth, connection, race, run.lane, run.method, run.actions, transactionSession)
        defer { (scope, depth, connection, race, run.lane, run.method, run.actions, transactionSession) = outer }
        connection = state.client.connection
        race = run
        run.lane = lane
        run.actions = 0
        transactionSession = nil
        run.history.titles[lane] = request.title
        run.oplogEnds = world.simulation?.cluster.oplogEnds ?? []
        let start = run.history.steps.count
        var result = Value.undefined
        var failure: ShellError?
        do throws(Interruption) {
            result = try callUntilCrash(request.run, writes: .max, run.call) ?? .undefined
            if run.history.steps.count == start { run.note("sends no command") }
        } catch {
            let thrown = shellError(error)
            let isBug = thrown.code == nil && ["", "ReferenceError", "TypeError"].contains(thrown.name)
            guard thrown.isCatchable, !(isBug && lane == .a && run.order == .alone) else { throw error }
            // A race can cause a TypeError, as when a document is gone, but not before the request's first command.
            let dependsOnData =
                thrown.name == "TypeError" && run.history.steps.count > start && thrown.cause != .notAFunction
            if isBug, !dependsOnData { run.error = error }
            failure = thrown
            let isShown = thrown.code == 11000 && run.history.steps.last?.kind == .failedCommand
            run.note(isShown ? "stops with that error" : "throws: \(thrown.message)")
        }
        let message: Value = failure.map { .string($0.message) } ?? .null
        let code: Value = failure?.code.map { .number(Double($0)) } ?? .null
        run.results[lane] = try document([("value", result), ("error", message), ("code", code)])
    }

    private mutating func judge(_ condition: Value?, _ run: RaceRun) {
        guard let condition, !run.isOver else { return }
        do throws(Interruption) {
            let results = try document([("a", run.results[.a] ?? .null), ("b", run.results[.b] ?? .null)])
            try onCopy(for: run) { (machine) throws(Interruption) in
                let value = try machine.call(condition, [results], at: run.call.span)
                let verdict = try machine.bson(of: value, at: run.call.span)
                let holds = isTruthy(value) && verdict.document?["documents"]?.array == nil
                let text = isTruthy(value) ? (verdict.document?["problem"] ?? verdict).string : nil
                let problem = text ?? (holds ? nil : "A condition is false.")
                guard let problem else { return }
                run.history.problem = problem.abridged(maxBytes: RaceRun.maxTextBytes)
                run.history.evidence = verdict.document?["documents"]?.array?.prefix(6).compactMap(\.document) ?? []
                run.history.evidenceCollection = verdict.document?["collection"]?.string
            }
        } catch {
            run.error = error
        }
    }

    /// Sends a command. In a race, this is where a request is paused, recorded and killed.
    ///
    /// - Parameter isVerbatim: True for `runCommand`, whose document the driver does not translate.
    mutating func send(_ command: BSONDocument, on database: String, at span: SourceSpan?, isVerbatim: Bool = false)
        throws(Interruption) -> BSONDocument
    {
        var command = command
        if !isVerbatim, let concern = command["writeConcern"]?.document {
            command["writeConcern"] = .document(ConnectionOptions.withServerNames(concern))
        }
        let bypassing = collection(writtenOutsideTransactionBy: command)
        if let bypassing, !isOnCopy, strayWrite == nil { strayWrite = StrayWrite(to: bypassing, line: nil) }
        guard let run = race, !hasCrashed, let name = command.firstKey else { return send(command, on: database) }
        let traits = CommandTable.definition(of: command)?.traits ?? []
        let isWrite = traits.contains(.changesDocuments)
        let isCommit = name == "commitTransaction"
        // Releasing a transaction, cursor or session is not a step of the race.
        let isAbort = traits.contains(.controlsTransaction) && !isCommit
        let closesCursor = traits.contains(.continuesCursor) && name != "getMore"
        if isAbort || closesCursor || name == "endSessions" { return send(command, on: database) }
        let position = run.lane == .a && run.results[.a] == nil ? run.writes.count : nil
        if position != nil { run.writes.append(isWrite || isCommit) }
        if run.order == .alone, position == RaceRun.maxCommands {
            run.error = raceError("a request may send at most \(RaceRun.maxCommands) commands", run.call)
        }
        try countRaceAction()
        if case .pause(let before, let isLong) = run.order, before == position { try pause(run, isLong: isLong) }
        if run.isOver { throw kill() }
        let start = world.now
        let reply = send(command, on: database)
        let remark = bypassing != nil ? "outside the transaction" : isWrite && isInTransaction ? "pending" : nil
        let brief = RaceReply(reply, to: name, remark: remark)
        if let bypassing, run.history.strayWrite == nil {
            run.history.strayWrite = StrayWrite(to: bypassing, line: run.line(at: span))
        }
        run.record(command, brief, at: span, during: start..<world.now)
        // The shards may apply a commit after its reply.
        if isCommit { try pass(.milliseconds(100), run.call) }
        judgeChanges(run)
        if case .crash(let after, _) = run.order, after == position { throw kill() }
        if run.isOver { throw kill() }
        return reply
    }

    private func collection(writtenOutsideTransactionBy command: BSONDocument) -> String? {
        guard let place = transactionSession, !isInTransaction, !runsLabCode,
            state.client.sessions.dropFirst(place).first?.isInTransaction == true,
            CommandTable.definition(of: command)?.traits.contains(.changesDocuments) == true
        else { return nil }
        return command.first?.value.string?.abridged(maxBytes: RaceRun.maxTextBytes)
    }

    /// Call this before a request sends a command or waits.
    mutating func countRaceAction() throws(Interruption) {
        guard let run = race else { return }
        run.actions += 1
        guard run.actions > RaceRun.maxActions else { return }
        if !run.isOver { run.failAsStuck() }
        throw kill()
    }

    private mutating func pause(_ run: RaceRun, isLong: Bool) throws(Interruption) {
        let start = world.now
        if isLong {
            run.note("stalls for \(Figure.span(seconds: run.test.stall.inSeconds))")
            do throws(Interruption) { try pass(run.test.stall, run.call) } catch { run.error = error }
            judgeChanges(run)
        }
        // B runs on another server, so it must not join A's transaction through a shared variable.
        let busy = state.client.sessions.enumerated().filter(\.element.isInTransaction)
        for (place, session) in busy {
            let own = newSession(session.kind, defaults: session.defaults)
            state.client.sessions[place] = own
        }
        defer { for (place, session) in busy { state.client.sessions[place] = session } }
        try perform(run.test.b, as: .b, run)
        run.pause = world.now - start
    }

    private mutating func judgeChanges(_ run: RaceRun) {
        if world.simulation.map({ run.collectChanges(in: $0.cluster) }) == true { judge(run.test.always, run) }
    }
}
