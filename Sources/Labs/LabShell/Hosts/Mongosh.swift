import ShardCluster
import ShellSyntax
import SimKernel

extension ProgramCall {
    /// mongosh takes its first operand for an address, unless that is named like a script.
    fileprivate var address: String? { operands.first.flatMap { $0.hasSuffix(".js") ? nil : $0 } }

    fileprivate var scriptFiles: [String] { operands.dropFirst(address == nil ? 0 : 1) + values(of: "--file") }

    /// Whether this is a mongosh or bash that takes its commands from the terminal or its input.
    var readsCommands: Bool {
        program == .mongosh ? !has("--eval") && scriptFiles.isEmpty : program == .bash && !has("-c") && operands.isEmpty
    }
}

/// What `process.env` and `load` see in a mongosh on a host.
struct MongoshProcess: Sendable {
    let directory: HostPath
    let variables: [String: String]
    /// The number of running `load` calls.
    var loadDepth: Int = 0
}

extension Machine {
    /// Starting mongosh takes longer than replicating a write does.
    private static let mongoshStartupTime: Micros = .milliseconds(500)

    /// Disconnects first, so that JavaScript cannot reach the previous server if mongosh or the `ssh` around it fails.
    mutating func openMongosh(_ context: HostContext) {
        let before = state.client.terminal.beforeMongosh ?? savedClient(on: context.sandbox)
        state.client.terminal.beforeMongosh = before
        restore(
            SavedClient(
                connection: Connection(node: ServerRegistry.disconnected), database: before.database, seat: ShellSeat())
        )
    }

    mutating func runMongosh(_ call: ProgramCall, _ context: HostContext) throws(Interruption) {
        if let name = call.address, !name.contains("."), !call.has("--host"), context.servers.host(named: name) != nil {
            try printNote("mongosh takes \(name) for a database. For the host, use --host \(name).")
        }
        try wait(Self.mongoshStartupTime, at: context.span)
        let before = savedClient(on: context.sandbox)
        state.client.terminal.mongosh = MongoshProcess(directory: context.directory, variables: context.variables)
        if call.readsCommands, context.isInteractive { return try stayConnected(call, context) }
        let wasLabCode = runsLabCode
        defer {
            restore(before)
            runsLabCode = wasLabCode
            completion = .undefined
        }
        try openClient(for: call, address: call.address, context)
        do throws(Interruption) {
            try inNewScope(isFunction: true, parent: state.globals) { (machine) throws(Interruption) in
                for code in call.values(of: "--eval") { try machine.runSettling(Self.statements(of: code)) }
                try machine.printCompletion()
                // A learner can edit the file that a shown command runs.
                machine.runsLabCode = false
                for file in call.scriptFiles { try machine.runScriptFile(file, context) }
                if call.readsCommands { try machine.runAsTyped(context.input ?? "", context) }
            }
        } catch {
            try endProgram("mongosh", after: error)
        }
    }

    private mutating func stayConnected(_ call: ProgramCall, _ context: HostContext) throws(Interruption) {
        let address = try openClient(for: call, address: call.address, context)
        guard !call.has("--quiet") else { return }
        try print("Connected to \(state.client.connection.node ?? address) from \(context.host). Leave with exit.")
        guard !state.client.terminal.hasExplainedMongosh else { return }
        state.client.terminal.hasExplainedMongosh = true
        try print("Command lines still work here. On a real machine, they need a second terminal.")
    }

    /// Connects as --host, --port and the login options say. Returns the complete address.
    @discardableResult
    mutating func openClient(
        for call: ProgramCall, address: String?, loginDatabase: String? = nil, _ context: HostContext
    ) throws(Interruption) -> String {
        var login: Login?
        if let user = call["--username"] {
            guard let password = call["--password"] else {
                throw .refusal("Password prompts are not simulated.", remedy: "Add -p PASSWORD.")
            }
            login = Login(user: user, password: password, database: call["--authenticationDatabase"] ?? loginDatabase)
        }
        let address = try Self.address(address, host: call["--host"], port: call["--port"])
        let client = try openClient(address, from: context.host, login: login, at: context.span)
        use(client.connection, database: client.database)
        return address
    }

    /// As in mongosh, a single word such as `shop` is a database.
    private static func address(_ operand: String?, host: String?, port: String?) throws(Interruption) -> String {
        if let operand, operand.contains(where: ":/.".contains) {
            guard host == nil, port == nil || !operand.contains(":") else {
                throw .error(
                    ShellError(
                        "MongoshInvalidInputError",
                        "If a full URI is provided, you cannot also specify --host or --port"))
            }
            let name = operand.prefix { $0 != "/" }
            return port.map { "\(name):\($0)\(operand[name.endIndex...])" } ?? operand
        }
        let host = host ?? "127.0.0.1"
        if let port, host.contains(":"), !host.hasSuffix(":" + port) {
            throw .error(
                ShellError("MongoshInvalidInputError", "Connection string bears different port than provided by --port")
            )
        }
        return (host.contains(":") ? host : "\(host):\(port ?? "27017")") + (operand.map { "/" + $0 } ?? "")
    }

    private static func statements(of code: String) throws(Interruption) -> [Statement] {
        do { return try Parser.parse(code).get().statements } catch { throw .error(ShellError(error)) }
    }

    private mutating func runScriptFile(_ file: String, _ context: HostContext) throws(Interruption) {
        let code = try context.read(file, orFail: "mongosh: \(file)")
        try step(code.utf8.count)
        do { try runSettling(Self.statements(of: code)) } catch {
            var error = shellError(error)
            if let span = error.span { error.message += " (\(file):\(SourceText(code).line(of: span.start)))" }
            throw .error(error)
        }
    }

    /// Node's `process`, with only `env` and `exit`; nil outside of a mongosh on a host.
    mutating func processObject() throws(Interruption) -> Value? {
        guard let variables = state.client.terminal.mongosh?.variables else { return nil }
        try step(variables.count)
        let environment = try document(variables.sorted { $0.key < $1.key }.map { ($0.key, Value.string($0.value)) })
        return try document([("env", environment), ("exit", builtin("quit") ?? .undefined)])
    }

    /// Runs `load(file)` in a mongosh on a host. Returns false elsewhere.
    mutating func loadHostFile(_ file: Value?, at span: SourceSpan) throws(Interruption) -> Bool {
        guard let mongosh = state.client.terminal.mongosh, let sandbox = world.simulation,
            case .string(let path)? = file
        else { return false }
        guard mongosh.loadDepth < HostScript.maxDepth else {
            throw .error(.limit(HostScript.tooDeep.message, remedy: HostScript.tooDeep.remedy))
        }
        let wasLabCode = runsLabCode
        defer {
            runsLabCode = wasLabCode
            state.client.terminal.mongosh = mongosh
        }
        runsLabCode = false
        state.client.terminal.mongosh?.loadDepth += 1
        try runScriptFile(path, HostContext(sandbox: sandbox, directory: mongosh.directory, span: span))
        return true
    }

    /// mongosh treats its standard input as typed: it prints each value, continues after an error, and exits with 0.
    private mutating func runAsTyped(_ code: String, _ context: HostContext) throws(Interruption) {
        try step(code.utf8.count)
        var failure: ShellError?
        for statement in try Self.statements(of: code) {
            if case .expression(let expression) = statement.kind, case .identifier(let name) = expression.kind,
                name == "exit" || name == "quit"
            {
                break
            }
            if let failure = failure.take() { try continueAfter(failure) }
            do throws(Interruption) {
                try runSettling([statement])
                try printCompletion()
            } catch {
                failure = shellError(error)
                failure?.span = nil
                if failure?.isCatchable == false { throw error }
            }
        }
        if context.depth > 0 { failure?.exitStatus = 0 }
        if let failure { throw .error(failure) }
    }
}
