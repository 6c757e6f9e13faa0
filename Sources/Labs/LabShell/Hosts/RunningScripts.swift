import ShardCluster
import ShellSyntax

extension Machine {
    /// The cost of a command and of each change to files. It bounds scripts that call each other many times.
    static let hostCommandSteps = 1_000

    /// Runs a typed line. As in bash, it continues after a failure, but the input then counts as failed.
    mutating func run(commandLine script: HostScript, at span: SourceSpan) throws(Interruption) {
        try printCompletion()
        passedFailure = nil
        let sandbox = try simulation(for: "A command line", at: span)
        var context = HostContext(sandbox: sandbox, directory: state.client.terminal.directory, span: span)
        context.variables = terminalVariables
        let expanded: HostScript
        do { expanded = try script.expanding(context.variables) } catch { throw .error(ShellError(error)) }
        _ = try run(expanded, context)
        guard var failure = passedFailure else { return }
        failure.span = failure.span ?? span
        failure.details = "This was the first error. The commands after it still ran."
        throw .error(failure)
    }

    /// Prints an error after which a script continues.
    mutating func continueAfter(_ failure: ShellError) throws(Interruption) {
        passedFailure = passedFailure ?? failure
        try printNote(failure.text)
    }

    mutating func runRedirected(_ command: HostCommand, _ context: inout HostContext) throws(Interruption)
        -> Bool
    {
        try step(Self.hostCommandSteps + command.words.reduce(0) { $0 + $1.utf8.count })
        switch command.input {
        case .file(let file):
            context.binaryInput = context.servers.dump(at: context.directory.resolving(file))
            if context.binaryInput == nil { context.input = try context.read(file, orFail: "bash: \(file)") }
        case .hereDocument(let text): context.input = text
        case nil: break
        }
        let call: ProgramCall
        do { call = try ProgramCall(command.words) } catch { throw .error(ShellError(error)) }
        guard let file = command.output else { return try run(call, &context) }
        try write("", to: file, appends: command.appends, context)
        let printed = outputs.count
        let outcome = Result { () throws(Interruption) in try run(call, &context) }
        let text = takeOutputs(after: printed)
        if let dump = binaryOutput.take() {
            guard text.isEmpty, !command.appends else { throw .failure(Self.mixedDump) }
            try write(dump, to: file, context)
        } else {
            try write(text, to: file, appends: true, context)
        }
        return try outcome.get()
    }

    private mutating func run(_ call: ProgramCall, _ context: inout HostContext) throws(Interruption) -> Bool {
        guard !call.wantsHelp else {
            try print(HostHelp.text(of: call.program))
            return true
        }
        if call.program != .exit, call.program != .sudo, !call.program.isDocker { try requireRunningShell(context) }
        switch call.program {
        case .mongod, .mongos: try runServer(call, context)
        case .ps: try listProcesses(call, context)
        case .kill, .pkill: try signalProcesses(call, context)
        case .systemctl, .systemctlStart, .systemctlStop, .systemctlRestart, .systemctlStatus:
            return try runSystemctl(call, context)
        case .mongosh: try runMongosh(call, context)
        case .mongodump, .mongorestore: try runDumpTool(call, context)
        case .bsondump: try printBSONFile(call, context)
        case .exit: try exitShell(call, &context)
        case .ssh: return try runOverSSH(call, context)
        case .bash, .sudo, .exec: return try runShell(call, context)
        case .entrypoint: return try runEntrypoint(call, context)
        case .export: try export(context)
        case .set: context.options = (try? context.options.applying(call.operands)) ?? context.options
        case .true, .wait: break
        case .chown: try changeOwners(call, in: context)
        case .false: return false
        case .cat: try printFiles(call, context)
        case .echo: try print(call.operands.joined(separator: " "))
        case .grep: return try printMatches(call, context)
        case .tail: try printLastLines(call, context)
        case .ls: try listFiles(call, context)
        case .mkdir: try makeDirectories(call, context)
        case .chmod: try changeModes(call, context)
        case .cp, .scp: try copyFiles(call, context)
        case .mv: try moveFiles(call, context)
        case .rm: try removeFiles(call, context)
        case .cd: try changeDirectory(call, &context)
        case .sleep: try sleep(call, context)
        case .openssl, .opensslRand: try printRandomBytes(call)
        case .docker, .dockerRun, .dockerExec, .dockerCopy, .dockerStart, .dockerStop, .dockerKill, .dockerRestart,
            .dockerPs, .dockerLogs, .dockerNetwork, .compose, .composeUp, .composeDown, .composeExec, .composeCopy,
            .composeStart, .composeStop, .composeKill, .composeRestart, .composePs, .composeLogs:
            return try runDocker(call, context)
        }
        return true
    }

    /// Runs what `bash`, `ssh`, `sudo` or `docker exec` was given: a command, a file, its input, or further inputs.
    mutating func runShell(_ call: ProgramCall, _ context: HostContext) throws(Interruption) -> Bool {
        let flags = ["-e", "-u", "-x"].filter { call.program == .bash && call.has($0) }
        let options = (try? BashOptions().applying(flags)) ?? BashOptions()
        let inner: HostScript?
        do { inner = try call.innerScript(variables: context.variables) } catch { throw .refusal(error) }
        if let inner { return try runNested(inner, context, options: options) }
        var context = context
        let file = call.program == .bash ? call.operands.first : nil
        let text = if let file { try context.read(file, orFail: "bash: \(file)") } else { context.input.take() }
        guard let text else {
            if context.isInteractive { try openShell(in: context.directory) }
            return true
        }
        return try runScript(text, arguments: file == nil ? ["bash"] : call.operands, options: options, context)
    }

    /// - Parameter arguments: The script's name, and then its arguments.
    mutating func runScript(_ text: String, arguments: [String], options: BashOptions, _ context: HostContext)
        throws(Interruption) -> Bool
    {
        try step(text.utf8.count)
        let script: HostScript
        do throws(SyntaxDiagnostic) {
            script = try HostScript.parse(text, variables: context.variables, arguments: arguments)
            try script.validate()
        } catch {
            var problem = error.located(in: text, named: arguments[0])
            problem.remedy += " None of the script has run, so you can type its commands yourself."
            throw .refusal(problem)
        }
        // A learner can edit the file that a shown command runs.
        let wasLabCode = runsLabCode
        defer { runsLabCode = wasLabCode }
        runsLabCode = false
        return try runNested(script, context, options: options)
    }

    mutating func runNested(_ script: HostScript, _ context: HostContext, options: BashOptions = BashOptions())
        throws(Interruption) -> Bool
    {
        var context = context
        context.depth += 1
        context.options = options
        context.status = 0
        guard context.depth <= HostScript.maxDepth else {
            throw .error(.limit(HostScript.tooDeep.message, remedy: HostScript.tooDeep.remedy))
        }
        do { steps += try script.validate() } catch { throw .refusal(error) }
        do { return try run(script, context) } catch {
            try endProgram("The script", after: error)
            return true
        }
    }

    /// Rethrows anything but `exit` or `quit()` with the code 0.
    func endProgram(_ name: String, after interruption: Interruption) throws(Interruption) {
        guard case .error(let error) = interruption, let code = error.exitCode else { throw interruption }
        guard code != 0 else { return }
        var failure = ShellError("", "\(name) exited with code \(code).")
        failure.exitStatus = code
        throw .error(failure)
    }

    private mutating func exitShell(_ call: ProgramCall, _ context: inout HostContext) throws(Interruption) {
        guard let code = call.operands.isEmpty ? context.status : Int32(call.operands[0]) else {
            throw .failure("bash: exit: \(call.operands[0]): numeric argument required")
        }
        if context.depth > 0 { throw .exit(code) }
        guard leaveProgram() else { throw .failure("There is no mongosh, ssh or bash to leave.") }
        context.directory = state.client.terminal.directory
    }

    private mutating func runOverSSH(_ call: ProgramCall, _ context: HostContext) throws(Interruption) -> Bool {
        var remote = context
        remote.variables = [:]
        remote.directory = try home(on: call.operands[0], context)
        return try runShell(call, remote)
    }

    /// The directory that ssh and scp start in. `destination` is HOST or USER@HOST.
    func home(on destination: String, _ context: HostContext) throws(Interruption) -> HostPath {
        let name = String(destination.split(separator: "@").last ?? "")
        guard let host = context.servers.host(named: name) else {
            throw .failure(
                "ssh: Could not resolve hostname \(name): Name or service not known.",
                remedy: "servers.hosts() shows the hosts.")
        }
        guard state.client.docker.container(named: host) == nil else {
            throw .failure(
                "ssh: connect to host \(name) port 22: Connection refused.", remedy: "For a container, use docker exec."
            )
        }
        return HostPath(HostPath.home, on: name == ServerRegistry.localhost ? context.host : host)
    }
}
