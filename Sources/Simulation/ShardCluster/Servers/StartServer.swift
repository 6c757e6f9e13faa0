package import QueryLanguage
import SimKernel

extension Cluster {
    /// Starts a process on a host. It uses existing data in its data directory.
    ///
    /// - Throws: the message that the program prints before it exits; BadValue (2) for an unknown host.
    package mutating func startServer(_ text: String, on host: String) throws(CommandError) -> Int {
        try requireHost(host)
        let line = try parseCommandLine(text, on: host, in: HostPath.home)
        return try start(line, on: host, in: HostPath.home)
    }

    /// Starts a process from a typed line, which also needs its directories to exist and its key file to be private.
    package mutating func startServer(words: [String], on host: String, in directory: String) throws(CommandError)
        -> Int
    {
        func path(_ text: String) -> HostPath { HostPath(text, on: host, from: directory) }
        try requireHost(host)
        let line = try serverLine(words, on: host, in: directory)
        if let log = line.logPath.map(path), log.parent.path != "/dev", (try? servers.requireWritable(log)) == nil {
            throw .serverFailed(
                "FileNotOpen: Can't initialize rotatable log file :: caused by :: Failed to open \(log.path)")
        }
        if let key = line.keyFile.map(path), servers.exists(key), !servers.isPrivate(key) {
            throw .serverFailed("InvalidPath: permissions on \(key.path) are too open")
        }
        if line.program == .mongod, !servers.isDirectory(path(line.dbPath)) {
            throw .serverFailed(
                "NonExistentPath: Data directory \(line.dbPath) not found. Create the missing directory or specify another "
                    + "path using (1) the --dbpath command line option, or (2) by adding the 'storage.dbPath' option in the "
                    + "configuration file.", exit: 100)
        }
        let index = try start(line, on: host, in: directory)
        if let file = line.pidFile { try servers.put(.text("\(servers.processes[index].pid)\n"), at: path(file)) }
        return index
    }

    private mutating func start(_ line: ServerCommandLine, on host: String, in directory: String) throws(CommandError)
        -> Int
    {
        _ = try line.oplogBytes()
        try line.checkCacheSize()
        let new = try newProcess(line, on: host, in: directory)
        // A server binds its port before it locks its data directory.
        try requireFreePort(of: line, on: host)
        try requireFreeData(of: new)
        let index = try slot(for: new)
        if let logFile = new.logFile { openLog(of: index, at: logFile) }
        let time =
            if case .member = servers.processes[index].place { ProcessTimes.memberStart } else { ProcessTimes.start }
        launch(new, in: index, startupTime: time)
        servers.processes[index].state = .starting
        scheduleTimer(ofServer: index, at: now + time)
        return index
    }

    /// The process that a command line describes, before it is launched.
    func newProcess(_ line: ServerCommandLine, on host: String, in directory: String) throws(CommandError)
        -> ServerProcess
    {
        func path(_ text: String) -> HostPath { HostPath(text, on: host, from: directory) }
        var process = ServerProcess(host: host, line: line, pid: 0, startedAt: now)
        process.key = try line.keyFile.map { file throws(CommandError) in try readKey(at: path(file)) }
        process.data = line.program == .mongod ? servers.location(of: path(line.dbPath)) : nil
        process.logFile = line.logPath.map { servers.location(of: path($0)) }
        let ignored = line.ignoredOptions.filter { name in
            !servers.processes.contains { $0.line.ignoredOptions.contains(name) }
        }
        process.notices = ignored.isEmpty ? [] : ["No effect in the sandbox: \(ignored.joined(separator: ", "))."]
        return process
    }

    /// The slot keeps its log, its data and its place in the cluster.
    private mutating func launch(_ new: ServerProcess, in index: Int, startupTime: Micros) {
        var process = servers.processes[index]
        process.host = new.host
        process.line = new.line
        process.key = new.key
        process.data = new.data
        process.logFile = new.logFile
        process.notices = new.notices
        process.launch(pid: servers.takePID(), at: now)
        process.isService = false
        process.readyAt = now + startupTime
        servers.processes[index] = process
        if new.line.program == .mongos, new.host != ServerRegistry.localhost {
            for (place, other) in servers.processes.enumerated()
            where other.host == new.host && other.line.program == .mongos {
                servers.processes[place].isReplaced = other.state == .stopped
            }
        }
        membershipChanges += 1
        note(Self.startMessage(new.line, pid: process.pid), index)
    }

    static func startMessage(_ line: ServerCommandLine, pid: Int) -> String {
        "MongoDB starting: pid \(pid), port \(line.port)" + (line.program == .mongod ? ", dbPath \(line.dbPath)" : "")
    }

    /// The entry of `processes` that has the same data, or else the same address and no data, or else a new one.
    mutating func slot(for new: ServerProcess) throws(CommandError) -> Int {
        let line = new.line
        let old = servers.processes.firstIndex { $0.data == new.data }
        if new.data != nil, let old {
            try requireSameSet(old, line, on: new.host)
            return old
        }
        let empty = servers.processes.firstIndex {
            $0.data == nil && $0.host == new.host && $0.line.port == line.port && $0.line.program == line.program
        }
        if let empty { return empty }
        guard servers.processes.count < ServerRegistry.processLimit else {
            throw .badValue("A sandbox runs at most \(ServerRegistry.processLimit) processes.")
        }
        servers.processes.append(ServerProcess(host: new.host, line: line, pid: 0, startedAt: now))
        return servers.processes.count - 1
    }

    func requireHost(_ host: String) throws(CommandError) {
        guard servers.isInUse else {
            throw .badValue("This sandbox has a ready-made cluster and no hosts to start servers on.")
        }
        guard servers.host(named: host) == host else {
            throw .badValue("There is no host \"\(host)\". The hosts are \(servers.hosts.joined(separator: ", ")).")
        }
    }

    func requireFreeData(of new: ServerProcess) throws(CommandError) {
        guard let data = new.data, servers.processes.contains(where: { $0.data == data && $0.state != .stopped })
        else { return }
        throw .serverFailed(
            "DBPathInUse: Unable to lock the lock file: \(new.line.dbPath)/mongod.lock (Resource temporarily "
                + "unavailable). Another mongod instance is already running on the \(new.line.dbPath) directory",
            exit: 100)
    }

    func requireFreePort(of line: ServerCommandLine, on host: String) throws(CommandError) {
        if let container = servers.container(host), !servers.isRunning(container) {
            try servers.requireFreePorts(of: container)
        }
        try servers.requireOwnInterfaces(line, on: host)
        if servers.isTaken(line.port, on: host) {
            throw .serverFailed(
                "Error setting up listener: SocketException: Address already in use (port \(line.port))", exit: 48)
        }
    }

    /// Checks that the data belong to the set of the command line.
    private func requireSameSet(_ index: Int, _ line: ServerCommandLine, on host: String) throws(CommandError) {
        let old = servers.processes[index]
        guard case .member(let set, _) = old.place else { return }
        guard line.port == old.line.port, host == old.host else {
            throw .badValue(
                "\(old.name) is in the configuration of \(self[set].name). Start it on \(host == old.host ? "port \(old.line.port)" : old.host) again."
            )
        }
        guard line.replicaSet == self[set].name else {
            throw .commandNotSupported(
                "\(line.dbPath) holds a member of \(self[set].name), which the sandbox cannot start "
                    + (line.replicaSet == nil ? "as a standalone" : "under another name")
                    + ". Use --replSet \(self[set].name), or an empty data directory.")
        }
        guard (line.role == .config) == (set == .config) else {
            throw .serverFailed(
                set == .config
                    ? "BadValue: Nodes being used for config servers must be started with the --configsvr flag"
                    : "BadValue: Nodes started with the --configsvr flag must have configsvr:true in their config",
                exit: 14)
        }
    }

    /// The content of a key file without whitespace.
    func readKey(at file: HostPath) throws(CommandError) -> String {
        let path = file.path
        guard let text = servers.text(at: file) else {
            throw .serverFailed("InvalidPath: Error reading file \(path): No such file or directory")
        }
        // Each frame of a playback reads the key, and Unicode's properties are slow to look up.
        let bytes = text.utf8.filter { $0 != UInt8(ascii: "\n") }
        let isPlain = bytes.allSatisfy(Self.isBase64)
        let letters = isPlain ? String(decoding: bytes, as: UTF8.self) : text.filter { !$0.isWhitespace }
        guard (6...1_024).contains(letters.utf8.count) else {
            throw .serverFailed(
                "BadValue: security key in \(path) has length \(letters.utf8.count), must be between 6 and 1024 chars")
        }
        if !isPlain, let invalid = letters.first(where: { !$0.utf8.allSatisfy(Self.isBase64) }) {
            throw .serverFailed("UnsupportedFormat: invalid char in key file \(path): \(invalid)")
        }
        return letters
    }

    private static func isBase64(_ byte: UInt8) -> Bool {
        switch Unicode.Scalar(byte) {
        case "A"..."Z", "a"..."z", "0"..."9", "+", "/", "=": true
        default: false
        }
    }

    /// Runs once the process is up: it listens, or first looks for its config servers.
    mutating func begin(server index: Int) {
        let process = servers.processes[index]
        if process.line.program == .mongos {
            servers.processes[index].state = .waitingForConfig
            pollConfigServers(index, pid: process.pid)
            return
        }
        note("Waiting for connections on port \(process.line.port)", index)
        if !process.line.auth { note("Access control is not enabled for the database", index) }
        joinSet(index)
    }

    /// A configuration file that the line names is read from the host, relative to `directory`.
    func parseCommandLine(
        _ text: String, on host: String, in directory: String
    ) throws(CommandError) -> ServerCommandLine {
        try ServerCommandLine(text, rules: rules, parser: configurationParser) {
            servers.text(at: HostPath($0, on: host, from: directory))
        }
    }

    package func serverLine(_ words: [String], on host: String, in directory: String) throws(CommandError)
        -> ServerCommandLine
    {
        try parseCommandLine(ServerOptionReader.line(of: words), on: host, in: directory)
    }

    /// The process that `mongod --shutdown` ends, which is the one on the line's data directory.
    package func server(toShutDown words: [String], on host: String, in directory: String) throws(CommandError) -> Int {
        let line = try serverLine(words, on: host, in: directory)
        let data = servers.location(of: HostPath(line.dbPath, on: host, from: directory))
        guard let index = servers.processes.firstIndex(where: { $0.data == data && $0.state != .stopped }) else {
            throw .serverFailed("There doesn't seem to be a server running with dbpath: \(line.dbPath)")
        }
        return index
    }

    package func server(named text: String) throws(CommandError) -> Int {
        guard let index = servers.index(of: text) else {
            let known = servers.listed.map(\.name).joined(separator: ", ")
            throw .badValue(
                "There is no process \"\(text)\". "
                    + (known.isEmpty ? "None has been started." : "There are \(known)."))
        }
        return index
    }
}
