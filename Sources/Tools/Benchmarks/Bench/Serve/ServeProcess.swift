import Classroom
import Foundation
import LabEngine
import LabLibrary
import Storage
import SystemIO

/// `shardlab serve` with personal links, on loopback and in a process of its own.
final class ServeProcess: Sendable {
    let port: Int
    /// The ids of the bundled labs, without those that an earlier version does not have.
    let labs: [String]
    /// Nil for a version without classes.
    let labClass: LabClass?
    /// The editions of an earlier version's labs, where they differ from the bundled ones.
    private let releasedLabs: LabsFolder?
    private let instructorLink: String?
    /// The server and its workers.
    let processes: ProcessTree
    private let cleanup: Cleanup

    /// The dashboard of the first class.
    static let dashboard = "/classes/1"

    /// - Parameter folder: Where it starts. The default has no labs, so that it serves only the bundled ones.
    init(program: URL, store: BenchStore, folder: URL = URL(filePath: "/")) throws {
        releasedLabs = LabsFolder.released(version: try Self.output(of: program, argument: "--version"))
        let listing = try Self.output(of: program, argument: "list").split(whereSeparator: \.isWhitespace)
        labs = LabsFolder.bundled.ids().filter { listing.contains(Substring($0)) }
        let process = Process()
        process.executableURL = program
        process.currentDirectoryURL = folder
        process.arguments = ["serve", "--host", "127.0.0.1", "--port", "0"] + store.arguments
        process.environment = store.environment
        let output = Pipe()
        process.standardOutput = output
        // Unlike SIGTERM, SIGINT does not make the server wait for a load balancer.
        cleanup = try Cleanup(after: process.run) {
            if process.isRunning { process.interrupt() }
            process.waitUntilExit()
        }
        processes = ProcessTree(root: process.processIdentifier)
        var greeting = ""
        while !greeting.contains("Ctrl-C") {
            let part = output.fileHandleForReading.availableData
            guard !part.isEmpty else { throw PlainError("The benchmarked server exited during startup.", kind: .bug) }
            greeting += String(decoding: part, as: UTF8.self)
        }
        port = greeting.firstMatch(of: /127\.0\.0\.1:(\d+)/).flatMap { Int($0.1) } ?? 0
        instructorLink = greeting.firstMatch(of: /Instructor: \S+(\/me\/\S+)/).map { String($0.1) }
        labClass = instructorLink == nil ? nil : try Self.openFirstClass(in: store)
    }

    /// Gives a new class all labs and open admission, as in the earlier versions that it is compared with.
    private static func openFirstClass(in store: BenchStore) throws -> LabClass? {
        let first = try ClassStore(DataStore(reading: store.location)).classes().first
        guard let first, first.admission == .code else { return first }
        let classes = ClassStore(try store.open())
        try classes.changeClass(first.id) { $0.admission = .open }
        try classes.assignImplicitly(Campus.allLabs, to: first.id)
        return try classes.labClass(id: first.id)
    }

    private static func output(of program: URL, argument: String) throws -> String {
        guard let result = try? ChildProcess.run([argument], executable: program.path) else {
            throw PlainError("Cannot run \(program.path).")
        }
        return String(result.output.dropLast())
    }

    func stop() { cleanup.run() }

    func edition(of lab: String) throws -> LabEdition {
        try PlayableLab.edition((try? releasedLabs?.texts(ofLab: lab)) ?? LabsFolder.bundled.texts(ofLab: lab))
    }

    /// A browser in which the instructor is signed in; nil for a version without classes.
    func instructor() throws -> ServeClient? {
        guard let instructorLink else { return nil }
        let client = try ServeClient(port: port)
        client.acceptsGzip = true
        try client.openLink(instructorLink)
        return client
    }

    /// The stored inputs that the workers have run again since the start.
    func replayedInputs() throws -> Int {
        let client: ServeClient? = try instructor()
        client?.acceptsGzip = false
        let metrics = String(decoding: try client?.page("/metrics").body ?? [], as: UTF8.self)
        guard let count = metrics.firstMatch(of: /\nshardlab_replayed_inputs_total (\d+)/).flatMap({ Int($0.1) }) else {
            throw PlainError("The benchmarked server does not report its replayed inputs.")
        }
        return count
    }
}
