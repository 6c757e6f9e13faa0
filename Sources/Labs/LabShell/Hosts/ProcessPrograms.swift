import LabSandbox
import QueryLanguage
import ShardCluster
import ShellSyntax

extension Machine {
    mutating func runServer(_ call: ProgramCall, _ context: HostContext) throws(Interruption) {
        let words = [call.program.rawValue] + call.operands
        if call.program == .mongod, words.contains("--shutdown") { return try shutDown(words, context) }
        let index = try startServer(words, context)
        try wait(Sandbox.startingTime, at: context.span)
        let process = context.servers.processes[index]
        if process.line.forks {
            try print("about to fork child process, waiting until server is ready for connections.")
            try print("forked process: \(process.pid)")
            if process.isListening { try print("child process started successfully, parent exiting") }
        } else {
            try print("\(call.program.rawValue) is running on port \(process.line.port) with pid \(process.pid).")
            if context.isForeground { try warn("A real one would occupy this terminal, unless you add --fork or &.") }
        }
        if process.state == .waitingForConfig {
            try printNote("mongos takes no connections until it reaches the primary of its config servers.")
        }
    }

    /// Returns the index of the process. No time passes.
    mutating func startServer(_ words: [String], _ context: HostContext) throws(Interruption) -> Int {
        let index: Int
        do throws(CommandError) {
            index = try context.sandbox.changeHosts("start on \(context.host)") { (cluster) throws(CommandError) in
                try cluster.startServer(words: words, on: context.host, in: context.directory.path)
            }
        } catch {
            var failure = ShellError("", error.message)
            failure.exitStatus = error.code
            failure.details = "\(words[0]) exited with code \(error.code)."
            throw .error(failure)
        }
        state.client.calls.count(.writes)
        for notice in context.servers.processes[index].notices { try printNote(notice) }
        return index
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
