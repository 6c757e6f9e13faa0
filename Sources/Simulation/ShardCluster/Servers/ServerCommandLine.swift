import QueryLanguage

/// A parsed command line of mongod or mongos, with the checks of these programs.
package struct ServerCommandLine: Sendable, Hashable {
    package enum Role: Sendable, Hashable {
        /// `--configsvr`
        case config
        /// `--shardsvr`
        case shard
        /// Neither.
        case plain
    }

    package let text: String
    package let program: ServerProgram
    package let role: Role
    package let port: Int
    /// `--replSet`; nil for a standalone.
    package let replicaSet: String?
    package let dbPath: String
    /// Path of the key file.
    package let keyFile: String?
    package let auth: Bool
    /// Addresses that it listens on besides localhost.
    package let binds: [String]
    package let bindsAll: Bool
    /// `--configdb`: the set's name and its seeds.
    package let configSet: String
    package let configHosts: [String]
    /// The server parameter `allowMultipleArbiters`, which can only be set at startup.
    let allowsMultipleArbiters: Bool
    /// The server parameter `enableLocalhostAuthBypass`.
    let hasLocalhostException: Bool
    private let oplogSize: String?
    let cacheSizeGB: Double?
    let logPath: String?
    let pidFile: String?
    package let forks: Bool
    /// The options and settings that have no effect here, as they were written.
    let ignoredOptions: [String]

    /// - Parameter file: The text of a file on the host; nil if there is none.
    /// - Throws: the message that the program prints before it exits.
    init(_ text: String, rules: ClusterRules, parser: ConfigurationParser? = nil, file: (String) -> String?)
        throws(CommandError)
    {
        let words = try ServerOptionReader.words(text)
        guard let first = words.first else { throw .serverFailed("The command line is empty.") }
        guard let program = ServerProgram(rawValue: first.split(separator: "/").last.map(String.init) ?? first) else {
            throw .serverFailed("bash: \(first): command not found")
        }
        let options = try ServerOptionReader(program, Array(words.dropFirst()), parser: parser, file: file)
        self.text = text
        self.program = program
        role = try Self.role(options)
        port = try Self.port(options, role: role)
        replicaSet = try Self.replicaSet(options, role: role)
        dbPath = options["dbpath"] ?? (role == .config ? "/data/configdb" : "/data/db")
        keyFile = options["keyFile"]
        auth = options.has("auth") || keyFile != nil
        binds = (options["bind_ip"] ?? "localhost").split(separator: ",").map(ConfigurationFile.trimmed)
        bindsAll = options.has("bind_ip_all")
        allowsMultipleArbiters = ["true", "1"].contains(options.parameter("allowMultipleArbiters"))
        hasLocalhostException = !["false", "0"].contains(options.parameter("enableLocalhostAuthBypass"))
        oplogSize = options["oplogSize"]
        cacheSizeGB = options["wiredTigerCacheSizeGB"].flatMap { Double($0) }
        logPath = options["logpath"]
        pidFile = options["pidfilepath"]
        forks = options.has("fork")
        ignoredOptions = options.ignored
        for other in ["auth", "keyFile"] where options.has("noauth") && options.has(other) {
            let setting = other == "auth" ? "auth" : "security.keyFile"
            throw .badOptions("BadValue: \(setting) is not allowed when noauth is specified", program)
        }
        (configSet, configHosts) = try Self.configServers(options)
        if forks, logPath == nil, !options.has("syslog"), rules.forkNeedsLog {
            throw .badOptions("BadValue: --fork has to be used with --logpath or --syslog", program)
        }
        if auth, keyFile == nil, replicaSet != nil {
            throw .badOptions(
                "BadValue: security.keyFile is required when authorization is enabled with replica sets", program)
        }
    }

    private static func role(_ options: ServerOptionReader) throws(CommandError) -> Role {
        switch (options.has("configsvr"), options.has("shardsvr")) {
        case (true, true):
            throw .badOptions("BadValue: shardsvr is not allowed when configsvr is specified", options.program)
        case (true, false): return .config
        case (false, true): return .shard
        case (false, false): return .plain
        }
    }

    private static func port(_ options: ServerOptionReader, role: Role) throws(CommandError) -> Int {
        guard let text = options["port"], let port = Int(text) else {
            switch role {
            case .config: return HostNames.configPort
            case .shard: return HostNames.shardPort
            case .plain: return HostNames.routerPort
            }
        }
        guard (1...65_535).contains(port) else {
            throw .badOptions(
                "BadValue: Invalid value for parameter net.port: \(port) is not "
                    + (port < 1 ? "greater than or equal to 1" : "less than or equal to 65535"), options.program)
        }
        return port
    }

    private static func replicaSet(_ options: ServerOptionReader, role: Role) throws(CommandError) -> String? {
        if let name = options["replSet"], !name.isEmpty { return name }
        let flag: String
        switch role {
        case .config: flag = "configsvr"
        case .shard: flag = "shardsvr"
        case .plain: return nil
        }
        throw .serverFailed(
            "BadValue: Cannot start a \(flag) as a standalone server. Please use the option --replSet to start the "
                + "node as a replica set.", exit: 2)
    }

    private static func configServers(_ options: ServerOptionReader) throws(CommandError) -> (String, [String]) {
        guard options.program == .mongos else { return ("", []) }
        guard let text = options["configdb"], !text.isEmpty else {
            throw .badOptions("BadValue: error: no args for --configdb", .mongos)
        }
        let parts = text.split(separator: "/", maxSplits: 1, omittingEmptySubsequences: false).map(String.init)
        guard parts.count == 2, !parts[0].isEmpty, !parts[1].isEmpty else {
            throw .badOptions("BadValue: configdb supports only replica set connection string", .mongos)
        }
        let hosts = parts[1].split(separator: ",").map { host in
            host.contains(":") ? String(host) : "\(host):\(HostNames.configPort)"
        }
        return (parts[0], hosts)
    }

    func checkCacheSize() throws(CommandError) {
        guard let cacheSizeGB, !(0.25...10_000).contains(cacheSizeGB) else { return }
        let bound = cacheSizeGB < 0.25 ? "greater than or equal to 0.25" : "less than or equal to 10000"
        throw .badOptions("BadValue: storage.wiredTiger.engineConfig.cacheSizeGB must be \(bound)", program)
    }

    /// The value of `--oplogSize` in bytes.
    ///
    /// - Throws: the message that the program prints before it exits.
    func oplogBytes() throws(CommandError) -> Int64? {
        guard let oplogSize else { return nil }
        guard let megabytes = Int32(oplogSize) else {
            throw .badOptions("Error parsing option \"oplogSize\" as int: Did not consume whole string.", program)
        }
        guard megabytes > 0 else {
            throw .badOptions("BadValue: bad --oplogSize, arg must be greater than 0,found: \(megabytes)", program)
        }
        return Int64(megabytes) << 20
    }
}
