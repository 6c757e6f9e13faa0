import Foundation
import SystemIO

/// This program as a server on loopback, for others to join, in a process of its own.
final class ServeProcess {
    let port: Int
    private let process = Process()

    init(data: URL) throws {
        process.executableURL = URL(filePath: "/proc/self/exe").resolvingSymlinksInPath()
        process.arguments = ["serve", "--host", "127.0.0.1", "--port", "0", "--data-dir", data.path]
        let output = Pipe()
        process.standardOutput = output
        try process.run()
        var greeting = ""
        while !greeting.contains("Ctrl-C") {
            let part = output.fileHandleForReading.availableData
            guard !part.isEmpty else { throw BenchError("shardlab serve ends at its start.", kind: .bug) }
            greeting += String(decoding: part, as: UTF8.self)
        }
        port = greeting.firstMatch(of: /127\.0\.0\.1:(\d+)/).flatMap { Int($0.1) } ?? 0
    }

    /// Ends it in order.
    func end() {
        process.terminate()
        process.waitUntilExit()
    }

    /// Memory of the process, in bytes.
    var residentBytes: Int {
        let status = (try? String(contentsOfFile: "/proc/\(process.processIdentifier)/status", encoding: .utf8)) ?? ""
        return status.firstMatch(of: /VmRSS:\s+(\d+) kB/).flatMap { Int($0.1) }.map { $0 << 10 } ?? 0
    }
}
