import QueryLanguage
import ShardCluster
import ShellSyntax
import SimKernel

extension Machine {
    mutating func runServer(_ call: ProgramCall, _ context: HostContext) throws(Interruption) {
        let words = [call.program.rawValue] + call.operands
        if call.program == .mongod, words.contains("--shutdown") { return try shutDown(words, context) }
        let before = context.servers
        let index = try startServer(words, context)
        try reportSavedStart(of: index, before: before, context)
        let program = call.program.rawValue
        if context.isBackground {
            return try print("\(program) is starting with pid \(context.servers.processes[index].pid).")
        }
        try awaitStartup(of: [index], context)
        let process = context.servers.processes[index]
        if process.line.forks {
            try printFork(of: process.pid)
            if process.isListening { try print("child process started successfully, parent exiting") }
        } else {
            try print("\(program) is running on port \(process.line.port) with pid \(process.pid).")
            if context.isForeground { try warn("A real one would occupy this terminal, unless you add --fork or &.") }
        }
        if process.state == .waitingForConfig {
            try printNote("mongos takes no connections until it reaches the primary of its config servers.")
        }
    }

    private mutating func printFork(of pid: Int) throws(Interruption) {
        try print("about to fork child process, waiting until server is ready for connections.")
        try print("forked process: \(pid)")
    }

    /// Returns the index of the process. No time passes.
    mutating func startServer(_ words: [String], _ context: HostContext) throws(Interruption) -> Int {
        let index: Int
        do throws(CommandError) {
            index = try context.sandbox.changeHosts("start on \(context.host)") { (cluster) throws(CommandError) in
                try cluster.startServer(words: words, on: context.host, in: context.directory.path)
            }
        } catch {
            if error.hasCode(.commandNotSupported) { throw .refusal(error.message, remedy: "") }
            guard error.isProgramExit else { throw .failure(error.message) }
            throw .error(try failedStart(of: words, with: error, context))
        }
        state.client.calls.count(.writes)
        try printNotices(of: index, context)
        return index
    }

    /// What a terminal shows of a server that exits during its startup. One with a log file prints no cause.
    private mutating func failedStart(of words: [String], with error: CommandError, _ context: HostContext)
        throws(Interruption) -> ShellError
    {
        var failure = ShellError("", error.message)
        failure.exitStatus = error.code
        failure.details = "\(words[0]) exited with code \(error.code)."
        var start: FailedStart?
        try changeHosts(context, orFail: words[0]) {
            start = $0.recordFailedStart(error, words: words, on: context.host, in: context.directory.path)
        }
        guard let start, start.hasForked || start.logFile != nil else { return failure }
        var silent = ShellError("", failure.details)
        silent.exitStatus = start.hasForked ? 1 : error.code
        if start.logFile != nil { silent.loggedCause = error.message }
        silent.remedy = start.logFile.map { "The cause is in its log, \($0.path) on \($0.host)." } ?? error.message
        if start.hasForked {
            try printFork(of: start.pid)
            silent.message = """
                ERROR: child process failed, exited with 1
                To see additional information in this output, start without the "--fork" option.
                """
        }
        return silent
    }

    mutating func printNotices(of index: Int, _ context: HostContext) throws(Interruption) {
        for notice in context.servers.processes[index].notices { try printNote(notice) }
    }

    mutating func awaitStartup(of indices: [Int], _ context: HostContext) throws(Interruption) {
        guard let end = indices.map({ context.servers.processes[$0].readyAt }).max() else { return }
        try wait(max(0, end - context.sandbox.now), at: context.span)
    }

    /// Waits for those of the processes that are stopping.
    mutating func awaitExit(of indices: [Int], timeout: Micros = .max, _ context: HostContext) throws(Interruption) {
        let stopping = indices.map { context.servers.processes[$0] }.filter { $0.state == .stopping }
        guard let end = stopping.compactMap(\.stopsAt).max() else { return }
        try wait(min(timeout, end - context.sandbox.now), at: context.span)
    }

    mutating func stopServers(_ indices: [Int], signal: ProcessSignal, _ context: HostContext) throws(Interruption) {
        for index in indices {
            context.sandbox.stopServer(index, signal: signal)
            state.client.calls.count(.writes)
            try countWork(at: context.span)
        }
    }

    private mutating func shutDown(_ words: [String], _ context: HostContext) throws(Interruption) {
        let index: Int
        do throws(CommandError) {
            index = try context.sandbox.cluster.server(
                toShutDown: words.filter { $0 != "--shutdown" }, on: context.host, in: context.directory.path)
        } catch {
            throw .failure(error.message)
        }
        try print("Killing process with pid: \(context.servers.processes[index].pid)")
        try stopServers([index], signal: .term, context)
        if !context.isBackground { try awaitExit(of: [index], context) }
    }

    mutating func listProcesses(_ call: ProgramCall, _ context: HostContext) throws(Interruption) {
        for word in call.operands where !word.allSatisfy("aux".contains) {
            throw .failure("ps \(word) is not supported.", remedy: "Usage: \(call.program.usage)")
        }
        let processes = context.servers.running(on: context.host).map { context.servers.processes[$0] }
        try printColumns([["PID", "COMMAND"]] + processes.map { [String($0.pid), $0.line.text] })
    }

    mutating func signalProcesses(_ call: ProgramCall, _ context: HostContext) throws(Interruption) {
        for operand in call.operands {
            let found = context.servers.running(on: context.host).filter { index in
                let process = context.servers.processes[index]
                return call.program == .kill
                    ? process.pid == Int(operand) : process.line.program.rawValue.firstRange(of: operand) != nil
            }
            guard !found.isEmpty else {
                let message =
                    switch (call.program, Int(operand)) {
                    case (.pkill, _): "pkill: no \(operand) is running."
                    case (_, nil): "bash: kill: \(operand): arguments must be process or job IDs."
                    default: "bash: kill: (\(operand)) - No such process."
                    }
                throw .failure(message, remedy: "ps lists the processes of \(context.host).")
            }
            try stopServers(found, signal: call.has("-KILL") ? .kill : .term, context)
        }
    }
}
