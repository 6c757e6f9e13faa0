import Foundation
import LabLibrary

/// What a server spends on an input and on an open attempt, read from `/proc`.
enum ServeCost {
    /// Learners per lab.
    private static let learners = 4

    /// CPU seconds per ordinary input, including the page that answers it. Inputs are sent one at a time.
    static func secondsPerInput(program: URL, data: URL) throws -> (seconds: Double, inputs: Int) {
        let server = try ServeProcess(program: program, data: data)
        defer { server.stop() }
        let count = learners * LabsFolder.bundled.ids().count
        let learners = try BenchLearner.join(count, at: server, lines: BenchLearner.ordinary)
        let clients = try learners.map { try $0.client(of: server) }
        let start = server.cpuSeconds
        for (learner, client) in zip(learners, clients) {
            for (number, line) in learner.lines.enumerated() {
                try client.type(line, on: learner.path, version: number)
            }
        }
        let inputs = learners.reduce(0) { $0 + $1.lines.count }
        return ((server.cpuSeconds - start) / Double(inputs), inputs)
    }

    /// The largest first page with its styles and scripts, and the largest playback in the solutions of all labs.
    static func compressedBytes(program: URL, data: URL) throws -> (page: Int, playback: Int) {
        let server = try ServeProcess(program: program, data: data)
        defer { server.stop() }
        var (page, playback, files) = (0, 0, 0)
        for learner in try BenchLearner.join(LabsFolder.bundled.ids().count, at: server, lines: BenchLearner.solution) {
            let (path, client) = (learner.path, try learner.client(of: server))
            if files == 0 { files = try compressedBytes(ofFilesIn: path, client) }
            client.acceptsGzip = true
            page = max(page, try client.get(path).body.count)
            for (number, line) in learner.lines.enumerated() {
                try client.type(line, on: path, version: number)
                if !line.hasPrefix(":") { playback = max(playback, try client.get("\(path)/film").body.count) }
            }
        }
        return (page + files, playback)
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

    /// Opens practice attempts on all labs in turn, each with one input.
    ///
    /// - Returns: the server's resident memory afterwards, and its growth since the start divided by the attempts.
    static func memory(program: URL, attempts: Int) throws -> (totalBytes: Int, bytesPerAttempt: Int) {
        let folder = ServeProcess.folderInMemory("open")
        defer { try? FileManager.default.removeItem(at: folder) }
        let server = try ServeProcess(program: program, data: folder)
        defer { server.stop() }
        let labs = LabsFolder.bundled.ids()
        let client = try ServeClient(port: server.port)
        let start = server.residentBytes
        for attempt in 0..<attempts {
            if attempt % labs.count == 0 {
                client.signOut()
                _ = try client.join("learner \(attempt)")
            }
            try client.type("1 + 1", on: "/labs/\(labs[attempt % labs.count])?seed=\(attempt)", version: 0)
        }
        let total = server.residentBytes
        return (total, (total - start) / attempts)
    }
}
