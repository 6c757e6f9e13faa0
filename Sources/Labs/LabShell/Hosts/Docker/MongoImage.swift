import ShardCluster
import ShellSyntax

extension ContainerDefinition {
    /// The arguments of the image's entrypoint script; nil if the container does not start with it.
    var entrypointArguments: [String]? {
        guard let entrypoint else { return command }
        let words = entrypoint + command
        return words.first?.hasSuffix(HostProgram.entrypoint.rawValue) == true ? Array(words.dropFirst()) : nil
    }

    /// The command that the container runs, before the image adds options.
    var words: [String] { entrypointArguments.map(MongoImage.command) ?? (entrypoint ?? []) + command }
}

/// Facts about Docker's `mongo` image.
enum MongoImage {
    static let userVariable: String = "MONGO_INITDB_ROOT_USERNAME"
    static let passwordVariable: String = "MONGO_INITDB_ROOT_PASSWORD"
    static let databaseVariable: String = "MONGO_INITDB_DATABASE"
    static let scriptsDirectory: String = "/docker-entrypoint-initdb.d"
    /// Each container gets new volumes here, which hide what is mounted above them.
    static let volumes: [String] = ["/data/db", "/data/configdb"]

    /// Options without a program are those of mongod.
    static func command(for arguments: [String]) -> [String] {
        arguments.first?.hasPrefix("-") ?? true ? ["mongod"] + arguments : arguments
    }
}

/// What the image's entrypoint script does.
extension Machine {
    mutating func runEntrypoint(_ call: ProgramCall, _ context: HostContext) throws(Interruption) -> Bool {
        guard state.client.docker.container(named: context.host) != nil else {
            throw .failure("bash: \(call.program.rawValue): command not found")
        }
        return try runNested(HostScript(words: prepareServer(MongoImage.command(for: call.operands), context)), context)
    }

    /// Initialises an empty data directory, and returns the command with the options that the image adds.
    /// All this applies only to a plain `mongod`.
    mutating func prepareServer(_ command: [String], _ context: HostContext) throws(Interruption) -> [String] {
        guard command[0] == "mongod" else { return command }
        var words = command
        let hasUser = context.variables[MongoImage.userVariable] ?? "" != ""
        guard hasUser == (context.variables[MongoImage.passwordVariable] ?? "" != "") else {
            throw .failure(
                "error: missing '\(MongoImage.userVariable)' or '\(MongoImage.passwordVariable)'.",
                remedy: "Set both, or neither.")
        }
        try initialiseData(for: command, createsUser: hasUser, context)
        if hasUser, !words.contains("--auth") { words.append("--auth") }
        return Self.choosesInterfaces(words, context) ? words : words + ["--bind_ip_all"]
    }

    private static func choosesInterfaces(_ words: [String], _ context: HostContext) -> Bool {
        if words.contains(where: { $0.hasPrefix("--bind_ip") }) { return true }
        let file = words.flatMap { $0.split(separator: "=") }.drop { $0 != "--config" }.dropFirst().first
        let settings = file.flatMap { context.servers.text(at: context.directory.resolving(String($0))) } ?? ""
        return settings.split(whereSeparator: \.isNewline).contains { line in
            line.prefix { $0 != "#" }.firstRange(of: "bindIp") != nil
        }
    }

    /// Creates the root user and runs the scripts, on a temporary server that only the container itself can reach.
    private mutating func initialiseData(for command: [String], createsUser: Bool, _ context: HostContext)
        throws(Interruption)
    {
        let directory = context.directory.resolving(MongoImage.scriptsDirectory)
        let scripts = context.servers.entries(of: directory).filter { $0.hasSuffix(".js") || $0.hasSuffix(".sh") }
        // The real start reports a command line that is not valid.
        guard createsUser || !scripts.isEmpty,
            let line = try? context.sandbox.cluster.serverLine(command, on: context.host, in: context.directory.path),
            !context.servers.exists(context.directory.resolving(line.dbPath).appending("WiredTiger"))
        else { return }
        var words = ["mongod", "--dbpath", line.dbPath, "--bind_ip", "127.0.0.1", "--port", "27017"]
        if line.role != .plain { words.append(line.role == .config ? "--configsvr" : "--shardsvr") }
        if let name = line.replicaSet, !createsUser, command.contains(where: { $0.hasPrefix("--replSet") }) {
            words += ["--replSet", name]
        }
        var inside = context
        inside.isInteractive = false
        inside.isBackground = false
        inside.variables[MongoImage.databaseVariable] = context.variables[MongoImage.databaseVariable] ?? "test"
        let server = try startTemporaryServer(words, inside)
        let outcome = Result { () throws(Interruption) in
            if createsUser { try createRootUser(inside) }
            for name in scripts { try runInitScript(directory.appending(name).path, inside) }
        }
        try stopServers([server], signal: .term, inside)
        try awaitExit(of: [server], inside)
        try outcome.get()
        try print("MongoDB init process complete; ready for start up.")
    }

    private mutating func startTemporaryServer(_ words: [String], _ context: HostContext) throws(Interruption) -> Int {
        do throws(Interruption) {
            let server = try startServer(words, context)
            try awaitStartup(of: [server], context)
            return server
        } catch {
            var failure = shellError(error)
            if failure.isCatchable, !words.contains("--replSet") {
                failure.remedy =
                    "At its first start, the image runs a server without --replSet to create the root user."
            }
            throw .error(failure)
        }
    }

    private mutating func createRootUser(_ context: HostContext) throws(Interruption) {
        let user = "user: process.env.\(MongoImage.userVariable), pwd: process.env.\(MongoImage.passwordVariable)"
        let code = "void db.createUser({ \(user), roles: ['root'] })"
        _ = try runNested(HostScript(words: ["mongosh", "admin", "--eval", code]), context)
    }

    /// A script that fails ends the container. One that the sandbox cannot run is skipped with a warning.
    private mutating func runInitScript(_ path: String, _ context: HostContext) throws(Interruption) {
        try print("\(HostProgram.entrypoint.rawValue): running \(path)")
        guard path.hasSuffix(".sh") else {
            let database = context.variables[MongoImage.databaseVariable] ?? ""
            _ = try runNested(HostScript(words: ["mongosh", database.isEmpty ? "test" : database, path]), context)
            return
        }
        var options = BashOptions()
        options.exitsOnError = true
        options.rejectsUnsetVariables = true
        options.failsWithPipe = true
        do throws(Interruption) {
            let text = try context.read(path, orFail: "bash: \(path)")
            _ = try runScript(text, arguments: [path], options: options, context)
        } catch {
            let failure = shellError(error)
            guard failure.isRefusal || failure.exitStatus == 0 else { throw error }
            try printNote("Warning: \(context.host): \(failure.text)")
        }
    }
}
