import ShardCluster
import ShellSyntax
import SimKernel
import Wording

/// The state of one bash while it runs a script.
private struct ScriptRun {
    let outer: HostContext
    var context: HostContext
    /// The error of the last command, which is printed only if another command follows.
    var failure: ShellError?
    /// Whether the script examines the status of the running commands, as it does in the condition of a loop.
    var isTested: Bool = false

    mutating func prepare(for command: HostCommand, feedsPipe: Bool) {
        if context.depth == 0 { context.span = command.span }
        context.variables = command.environment ?? outer.variables
        context.input = outer.input
        context.binaryInput = outer.binaryInput
        context.isOutputRedirected = outer.isOutputRedirected || feedsPipe || command.output != nil
        context.discardsErrors = outer.discardsErrors || command.discardsErrors
        context.isForeground = outer.isForeground && !command.isBackground
        context.isBackground = outer.isBackground || command.isBackground
        context.isInteractive = outer.isInteractive && command.usesTerminal && !feedsPipe
    }
}

/// The lists, pipes and loops of a script.
extension Machine {
    private static let maxLoopRounds: Int = 200
    private static let maxLoopMinutes: Int = 10

    /// Throws the error of the last command. Returns false if that failed without a message, as grep does.
    mutating func run(_ script: HostScript, _ context: HostContext) throws(Interruption) -> Bool {
        var run = ScriptRun(outer: context, context: context)
        try runList(script.commands[...], &run)
        if var failure = run.failure {
            failure.exitStatus = run.context.status
            throw .error(failure)
        }
        if run.context.status > 1, context.depth > 0 { throw .exit(run.context.status) }
        return run.context.status == 0
    }

    private mutating func runList(_ commands: ArraySlice<HostCommand>, _ run: inout ScriptRun) throws(Interruption) {
        var rest = commands
        while let first = rest.popFirst() {
            let count = first.loop.map { $0.conditionCount + $0.bodyCount } ?? rest.prefix { $0.link == .pipe }.count
            let others = rest.prefix(count)
            rest = rest.dropFirst(count)
            if first.link == .or, run.context.status == 0 { continue }
            if first.link == .and, run.context.status != 0 {
                run.prepare(for: first, feedsPipe: count > 0)
                if run.context.isInteractive, first.opensMongosh { openMongosh(run.context) }
                continue
            }
            try printFailure(of: &run, isExpected: first.link == .or)
            let isTested = run.isTested || first.isNegated || rest.first?.link ?? .sequence != .sequence
            if let loop = first.loop {
                try runLoop(loop, others, isTested: isTested, &run)
            } else {
                try runPipeline([first] + others, &run)
            }
            if first.isNegated {
                try printFailure(of: &run, isExpected: true)
                run.context.status = run.context.status == 0 ? 1 : 0
            }
            let fails = run.context.status != 0 && !isTested && first.loop == nil
            let isReplaced = first.words.first == HostProgram.exec.rawValue && !first.isBackground && count == 0
            if isReplaced || fails && run.context.options.exitsOnError {
                if var failure = run.failure {
                    failure.exitStatus = run.context.status
                    throw .error(failure)
                }
                throw run.context.depth > 0
                    ? .exit(run.context.status) : .failure("set -e or exec has ended this line.")
            }
        }
    }

    /// An error that the script expects does not fail the input, and is printed only once.
    private mutating func printFailure(of run: inout ScriptRun, isExpected: Bool) throws(Interruption) {
        guard let failure = run.failure.take() else { return }
        guard isExpected || run.isTested else { return try continueAfter(failure) }
        if warnings.insert(failure.text).inserted { try printNote(failure.text) }
    }

    private mutating func runPipeline(_ commands: [HostCommand], _ run: inout ScriptRun) throws(Interruption) {
        var piped: String?
        var pipedDump: DumpFile?
        var lastFailedStatus: Int32 = 0
        for (index, command) in commands.enumerated() {
            let feedsPipe = index < commands.count - 1
            run.prepare(for: command, feedsPipe: feedsPipe)
            if index > 0 {
                run.context.input = piped ?? ""
                run.context.binaryInput = pipedDump
            }
            if run.context.isInteractive, command.opensMongosh { openMongosh(run.context) }
            try printFailure(of: &run, isExpected: false)
            try announce(command, run.context)
            do throws(Interruption) {
                try settle()
                let printed = outputs.count
                defer {
                    piped = feedsPipe ? takeOutputs(after: printed) : nil
                    pipedDump = feedsPipe ? binaryOutput.take() : nil
                }
                let succeeded = try runRedirected(command, &run.context)
                run.context.status = succeeded ? 0 : 1
            } catch {
                var error = shellError(error)
                error.span = run.context.span
                guard error.isCatchable else { throw .error(error) }
                if !run.context.discardsErrors || error.isRefusal { run.failure = error }
                run.context.status = error.exitStatus
            }
            if run.context.status != 0 { lastFailedStatus = run.context.status }
        }
        if run.context.options.failsWithPipe { run.context.status = lastFailedStatus }
    }

    /// Applies `set -u` and `set -x` before a command.
    private mutating func announce(_ command: HostCommand, _ context: HostContext) throws(Interruption) {
        if let name = command.unsetVariable {
            guard !context.options.rejectsUnsetVariables else { throw .failure("bash: \(name): unbound variable") }
            let note = "The variable $\(name) is not set, so it is empty."
            if warnings.insert(note).inserted { try printNote(note) }
        }
        if context.options.tracesCommands { try printNote("+ " + HostScript.joined(command.words)) }
    }

    private mutating func runLoop(
        _ loop: HostCommand.Loop, _ commands: ArraySlice<HostCommand>, isTested: Bool, _ run: inout ScriptRun
    ) throws(Interruption) {
        let wasTested = run.isTested
        let wasInLoop = run.context.isInLoop
        defer {
            run.isTested = wasTested
            run.context.isInLoop = wasInLoop
        }
        run.context.isInLoop = true
        let deadline = run.context.sandbox.now + .seconds(60 * Int64(Self.maxLoopMinutes))
        var bodyStatus: Int32 = 0
        for _ in 0..<Self.maxLoopRounds where run.context.sandbox.now < deadline {
            let earlierFailure = passedFailure
            run.isTested = true
            try runList(commands.prefix(loop.conditionCount), &run)
            try printFailure(of: &run, isExpected: true)
            passedFailure = earlierFailure
            if (run.context.status == 0) == loop.isUntil {
                run.context.status = bodyStatus
                return
            }
            run.isTested = isTested
            try runList(commands.dropFirst(loop.conditionCount), &run)
            try printFailure(of: &run, isExpected: false)
            bodyStatus = run.context.status
        }
        let condition = HostScript.joined(commands[commands.startIndex].words).abridged(maxBytes: 200)
        throw .refusal(
            "The loop on \(condition) did not end within \(Self.maxLoopRounds) rounds or \(Self.maxLoopMinutes) minutes.",
            remedy: "Nothing else runs meanwhile, so a loop cannot wait for another script.")
    }
}

extension HostCommand {
    fileprivate var usesTerminal: Bool { link != .pipe && input == nil && output == nil && !isBackground }

    /// Whether it ends in a mongosh that stays open, such as `ssh cfg-1 mongosh`.
    fileprivate var opensMongosh: Bool {
        guard usesTerminal, let call = try? ProgramCall(words), !call.wantsHelp else { return false }
        if call.program == .mongosh { return call.readsCommands }
        return (try? call.innerScript())?.commands.last?.opensMongosh ?? false
    }
}
