import Foundation
import SystemIO

/// `shardlab serve` with personal links, on loopback and in a process of its own.
final class ServeProcess {
    let port: Int
    private let process = Process()

    init(program: URL, data: URL) throws {
        process.executableURL = program
        // Away from any folder of labs, so that it serves its bundled ones.
        process.currentDirectoryURL = URL(filePath: "/")
        process.arguments = ["serve", "--host", "127.0.0.1", "--port", "0", "--data-dir", data.path]
        let output = Pipe()
        process.standardOutput = output
        try process.run()
        var greeting = ""
        while !greeting.contains("Ctrl-C") {
            let part = output.fileHandleForReading.availableData
            guard !part.isEmpty else { throw BenchError("The benchmarked server exited during startup.", kind: .bug) }
            greeting += String(decoding: part, as: UTF8.self)
        }
        port = greeting.firstMatch(of: /127\.0\.0\.1:(\d+)/).flatMap { Int($0.1) } ?? 0
    }

    func stop() {
        process.terminate()
        process.waitUntilExit()
    }

    /// User and system time of all its threads, including those that have ended.
    var cpuSeconds: Double {
        let stat = (try? String(contentsOfFile: "/proc/\(process.processIdentifier)/stat", encoding: .utf8)) ?? ""
        // utime and stime are the 12th and 13th field after the program's name.
        let ticks = stat.split(separator: ")").last?.split(separator: " ").dropFirst(11).prefix(2) ?? []
        return ticks.compactMap { Double($0) }.reduce(0, +) / Double(sysconf(Int32(_SC_CLK_TCK)))
    }

    var residentBytes: Int {
        let status = (try? String(contentsOfFile: "/proc/\(process.processIdentifier)/status", encoding: .utf8)) ?? ""
        return status.firstMatch(of: /VmRSS:\s+(\d+) kB/).flatMap { Int($0.1) }.map { $0 << 10 } ?? 0
    }
}
