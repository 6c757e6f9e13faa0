package import Foundation
import Synchronization

/// A child process. Its output is read while it runs, and it is killed if the test ends first.
///
/// Foundation's `Process` would pass on the signals that the test run ignores or blocks.
package final class TestProcess: Sendable {
    package struct Result: Sendable {
        /// The exit code, or 128 plus the signal that ended the process.
        package let status: Int32
        package let output: String
        package let error: String
    }

    package struct Failure: Error, CustomStringConvertible {
        package let description: String
    }

    private let command: [String]
    private let id: pid_t
    private let input: FileHandle
    private let writer = DispatchQueue(label: "input")
    private let streams: (output: Reader, error: Reader)
    private let status: Background<Int32>

    /// - Parameters:
    ///   - command: The program, which is looked up on the `PATH` of the test run, and its arguments.
    ///   - terminal: Replaces the three pipes, and becomes the controlling terminal.
    package init(
        _ command: [String], in folder: URL? = nil, environment: [String: String]? = nil,
        terminal: PseudoTerminal? = nil
    ) throws {
        // Writing to a child that has exited must not end the test run.
        signal(SIGPIPE, SIG_IGN)
        let pipes = [Pipe(), Pipe(), Pipe()]
        let childEnds = [pipes[0].fileHandleForReading, pipes[1].fileHandleForWriting, pipes[2].fileHandleForWriting]
        defer { for end in childEnds { try? end.close() } }

        var actions = posix_spawn_file_actions_t()
        posix_spawn_file_actions_init(&actions)
        defer { posix_spawn_file_actions_destroy(&actions) }
        for (descriptor, end) in zip(Int32(0)..., childEnds) {
            if let terminal {
                posix_spawn_file_actions_addopen(&actions, descriptor, terminal.path, O_RDWR, 0)
            } else {
                posix_spawn_file_actions_adddup2(&actions, end.fileDescriptor, descriptor)
            }
        }
        _ = addCloseFrom(&actions, 3)
        if let folder { _ = addChdir(&actions, folder.path) }

        let id = try Self.spawn(
            command, environment ?? ProcessInfo.processInfo.environment, &actions, inNewSession: terminal != nil)
        self.command = command
        self.id = id
        input = terminal?.master ?? pipes[0].fileHandleForWriting
        streams = (Reader(terminal?.master ?? pipes[1].fileHandleForReading), Reader(pipes[2].fileHandleForReading))
        status = Background {
            var status: Int32 = 0
            while waitpid(id, &status, 0) < 0 { if errno != EINTR { throw POSIXError(.ECHILD) } }
            return status & 0x7F == 0 ? status >> 8 : 128 + status & 0x7F
        }
    }

    deinit { send(SIGKILL) }

    /// Runs a command to its end.
    package static func run(
        _ command: [String], in folder: URL? = nil, environment: [String: String]? = nil, input: String = ""
    ) throws -> Result {
        try TestProcess(command, in: folder, environment: environment).finish(input: input)
    }

    /// The output of a command that must succeed.
    @discardableResult
    package static func output(of command: [String], in folder: URL? = nil, input: String = "") throws -> String {
        let result = try run(command, in: folder, input: input)
        if result.status == 0 { return result.output }
        throw Failure(description: "\(command[0]) exited with \(result.status): \(result.error)")
    }

    package var isRunning: Bool { !status.isDone }

    /// What it has printed so far.
    package var output: String { streams.output.text }

    package func type(_ text: String) { writer.async { [input] in try? input.write(contentsOf: Data(text.utf8)) } }

    package func terminate() { send(SIGTERM) }

    /// Sends the rest of the input, closes it, and waits.
    package func finish(input text: String = "") throws -> Result {
        type(text)
        writer.async { [input] in try? input.close() }
        return try wait()
    }

    package func wait() throws -> Result {
        do {
            return Result(
                status: try status.value(), output: try streams.output.readToEnd(), error: try streams.error.readToEnd()
            )
        } catch {
            send(SIGKILL)
            throw Failure(description: "\(command) did not end (\(error)). It printed:\n\(output)\(streams.error.text)")
        }
    }

    private func send(_ signal: Int32) { if isRunning { kill(id, signal) } }

    private static func spawn(
        _ command: [String], _ environment: [String: String], _ actions: inout posix_spawn_file_actions_t,
        inNewSession: Bool
    ) throws -> pid_t {
        var attributes = posix_spawnattr_t()
        posix_spawnattr_init(&attributes)
        defer { posix_spawnattr_destroy(&attributes) }
        var signals = sigset_t()
        sigemptyset(&signals)
        posix_spawnattr_setsigmask(&attributes, &signals)
        sigfillset(&signals)
        posix_spawnattr_setsigdefault(&attributes, &signals)
        // POSIX_SPAWN_SETSID is a GNU extension, which Swift does not import.
        let session: Int32 = inNewSession ? 0x80 : 0
        posix_spawnattr_setflags(&attributes, Int16(POSIX_SPAWN_SETSIGMASK | POSIX_SPAWN_SETSIGDEF | session))

        let arguments = command.map { strdup($0) }
        let variables = environment.map { strdup("\($0)=\($1)") }
        defer { for text in arguments + variables { free(text) } }
        var id: pid_t = 0
        let code = posix_spawnp(&id, command[0], &actions, &attributes, arguments + [nil], variables + [nil])
        if code == 0 { return id }
        throw Failure(description: "Cannot start \(command[0]): \(String(cString: strerror(code)))")
    }
}

// These are GNU extensions, which Swift does not import.
private let addCloseFrom = unsafeBitCast(
    dlsym(nil, "posix_spawn_file_actions_addclosefrom_np"),
    to: (@convention(c) (UnsafeMutableRawPointer, Int32) -> Int32).self)
private let addChdir = unsafeBitCast(
    dlsym(nil, "posix_spawn_file_actions_addchdir_np"),
    to: (@convention(c) (UnsafeMutableRawPointer, UnsafePointer<CChar>) -> Int32).self)

/// Collects a stream on a thread of its own, so that the child never waits for a full pipe.
private struct Reader {
    private final class Buffer: Sendable { let bytes = Mutex<[UInt8]>([]) }

    private let buffer = Buffer()
    private let reading: Background<Void>

    init(_ file: FileHandle) {
        reading = Background { [buffer] in
            var part = [UInt8](repeating: 0, count: 65_536)
            while case let count = read(file.fileDescriptor, &part, part.count),
                count > 0 || count < 0 && errno == EINTR
            {
                buffer.bytes.withLock { $0 += part.prefix(max(count, 0)) }
            }
        }
    }

    var text: String { buffer.bytes.withLock { String(decoding: $0, as: UTF8.self) } }

    func readToEnd() throws -> String {
        try reading.value()
        return text
    }
}
