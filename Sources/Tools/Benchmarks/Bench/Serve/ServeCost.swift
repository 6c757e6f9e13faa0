import Foundation

/// What a server spends on an input and on an open attempt, read from `/proc`.
enum ServeCost {
    /// CPU time per ordinary input, including the page that answers it.
    struct PerInput {
        let serverSeconds: Double
        /// Nil for SQLite, and for a database on another machine.
        let databaseSeconds: Double?
        let conditions: String
    }

    /// Inputs are sent one at a time, so none of them share a transaction.
    static func perInput(_ setup: ServeSetup, store: BenchStore, learnersPerLab: Int) throws -> PerInput {
        let server = try ServeProcess(program: setup.program, store: store)
        defer { server.stop() }
        let count = setup.scaled(learnersPerLab * server.labs.count)
        let learners = try BenchLearner.join(count, at: server, lines: BenchLearner.ordinary)
        let clients = try learners.map { try $0.client(of: server) }
        let database: ProcessTree? = try store.schema?.processes()
        let start = (server: server.processes.cpuSeconds, database: database?.cpuSeconds ?? 0)
        for (learner, client) in zip(learners, clients) {
            for (number, line) in learner.lines.enumerated() {
                try client.type(line, on: learner.path, version: number)
            }
        }
        let inputs = learners.reduce(0) { $0 + $1.lines.count }
        return PerInput(
            serverSeconds: (server.processes.cpuSeconds - start.server) / Double(inputs),
            databaseSeconds: database.map { ($0.cpuSeconds - start.database) / Double(inputs) },
            conditions:
                "user and system CPU time of the server and its \(server.processes.processes.count - 1) workers per input, "
                + "including its page and its commit; mean of \(inputs) \(BusyClass.ordinaryInputs) in all labs")
    }

    /// Solves all labs. Returns the compressed sizes of the largest first page with its styles and scripts and of the
    /// largest playback, and the CPU time by lab.
    static func solutions(program: URL, store: BenchStore) throws -> (
        page: Int, playback: Int, cpuSeconds: [String: Double]
    ) {
        let server = try ServeProcess(program: program, store: store)
        defer { server.stop() }
        var (page, playback, files) = (0, 0, 0)
        var cpuSeconds: [String: Double] = [:]
        for learner in try BenchLearner.join(server.labs.count, at: server, lines: BenchLearner.solution) {
            let (path, client) = (learner.path, try learner.client(of: server))
            if files == 0 { files = try compressedBytes(ofFilesIn: path, client) }
            client.acceptsGzip = true
            page = max(page, try client.get(path).body.count)
            let start = server.processes.cpuSeconds
            for (number, line) in learner.lines.enumerated() {
                let reply = try client.type(line, on: path, version: number)
                for film in try client.playbacks(after: reply, on: path) { playback = max(playback, film.body.count) }
            }
            cpuSeconds[learner.lab] = server.processes.cpuSeconds - start
        }
        return (page + files, playback, cpuSeconds)
    }

    /// The files that a page links to, and the modules that they import.
    private static func compressedBytes(ofFilesIn page: String, _ client: ServeClient) throws -> Int {
        func text(_ path: String) throws -> String {
            client.acceptsGzip = false
            return String(decoding: try client.get(path).body, as: UTF8.self)
        }
        var pending = try text(page).matches(of: /"(\/files\/[^"]+)"/).map { String($0.1) }
        var sizes: [String: Int] = [:]
        while let path = pending.popLast() {
            guard sizes[path] == nil, let slash = path.lastIndex(of: "/") else { continue }
            pending += try text(path).matches(of: /'\.(\/[a-z-]+\.js)'/).map { String(path[..<slash] + $0.1) }
            client.acceptsGzip = true
            sizes[path] = try client.get(path).body.count
        }
        return sizes.values.reduce(0, +)
    }

    /// Each learner opens a practice attempt with one input, on one lab after the other.
    ///
    /// - Returns: The resident memory of the server and its workers afterwards, and each lab's growth per attempt.
    static func memory(program: URL, store: BenchStore, learners: Int) throws -> (
        totalBytes: Int, bytesPerAttempt: [String: Int]
    ) {
        let server = try ServeProcess(program: program, store: store)
        defer { server.stop() }
        let client = try ServeClient(port: server.port)
        let tokens = try (0..<learners).map { number in
            client.signOut()
            return try client.join("learner \(number)")
        }
        var bytesPerAttempt: [String: Int] = [:]
        for lab in server.labs {
            let start = server.processes.residentBytes
            for (seed, token) in tokens.enumerated() {
                client.signIn(token)
                try client.type("1 + 1", on: "/labs/\(lab)?seed=\(seed)", version: 0)
            }
            bytesPerAttempt[lab] = (server.processes.residentBytes - start) / learners
        }
        return (server.processes.residentBytes, bytesPerAttempt)
    }
}
