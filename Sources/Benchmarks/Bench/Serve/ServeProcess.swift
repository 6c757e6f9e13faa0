import Classroom
import Foundation
import Progress
import SystemIO

/// `shardlab serve` with personal links, on loopback and in a process of its own.
final class ServeProcess {
    let port: Int
    /// Nil for a version without classes.
    let labClass: LabClass?
    private let instructorLink: String?
    private let process = Process()

    /// Of the first class.
    static let dashboard = "/classes/1"

    /// For work that need not reach a disk.
    static func folderInMemory(_ name: String) -> URL {
        let memory = URL(filePath: "/dev/shm")
        let parent =
            FileManager.default.isWritableFile(atPath: memory.path) ? memory : FileManager.default.temporaryDirectory
        return parent.appending(path: "shardlab-bench-\(getpid())-\(name)")
    }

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
        instructorLink = greeting.firstMatch(of: /Instructor: \S+(\/me\/\S+)/).map { String($0.1) }
        // Opening the file of an earlier version would migrate it.
        labClass = instructorLink == nil ? nil : try ClassStore(ProgressStore(folder: data)).classes().first
    }

    func stop() {
        process.terminate()
        process.waitUntilExit()
    }

    func salt(learner: String, lab: String) -> String? { labClass?.salt(learner: learner, lab: lab) }

    /// A browser in which the instructor is signed in; nil for a version without classes.
    func instructor() throws(BenchError) -> ServeClient? {
        guard let instructorLink else { return nil }
        let client = try ServeClient(port: port)
        client.acceptsGzip = true
        try client.openLink(instructorLink)
        return client
    }

    /// User and system time of the server and its workers.
    var cpuSeconds: Double {
        // utime, stime, and the same for children that have ended.
        let ticks = processes.flatMap { Self.stat(of: $0).dropFirst(11).prefix(4) }
        return ticks.compactMap { Double($0) }.reduce(0, +) / Double(sysconf(Int32(_SC_CLK_TCK)))
    }

    /// Of the server and its workers. Pages that they share count once.
    var residentBytes: Int {
        processes.reduce(0) { sum, id in
            let size = Self.file("smaps_rollup", of: id).firstMatch(of: /\nPss:\s+(\d+) kB/)
            return sum + (size.flatMap { Int($0.1) } ?? 0) << 10
        }
    }

    private var processes: [String] {
        let own = String(process.processIdentifier)
        let all = (try? FileManager.default.contentsOfDirectory(atPath: "/proc")) ?? []
        return [own] + all.filter { Int($0) != nil && Self.stat(of: $0).dropFirst().first == own[...] }
    }

    /// The fields after the program's name: state, parent, and so on.
    private static func stat(of id: String) -> [Substring] {
        file("stat", of: id).split(separator: ")").last?.split(separator: " ") ?? []
    }

    private static func file(_ name: String, of id: String) -> String {
        (try? String(contentsOfFile: "/proc/\(id)/\(name)", encoding: .utf8)) ?? ""
    }
}
