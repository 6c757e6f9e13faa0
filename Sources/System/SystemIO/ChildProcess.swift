import Foundation
import Synchronization

/// A process for untrusted work, which reads and writes lines.
package final class ChildProcess: Sendable {
    package enum Ending: Sendable {
        /// By a signal from outside, for example during a shutdown, which says nothing about the work.
        case killed
        /// At the limit of `ResourceLimits`.
        case outOfTime
        /// It exited or crashed.
        case other
    }

    /// Held while a process is started, so that none inherits another's pipes, which would prevent EOF.
    private static let starting = Mutex(())
    private static let newline = UInt8(ascii: "\n")

    private let process: Process
    private let input: FileHandle
    private let output: FileHandle
    /// What has arrived after the last line that was received.
    private let unread = Mutex(Data())

    /// - Parameters:
    ///   - environment: Variables besides those of this process.
    ///   - isBackground: Whether it gets the lowest priority.
    package init?(_ executable: String, arguments: [String], environment: [String: String] = [:], isBackground: Bool) {
        let process = Process()
        process.executableURL = URL(filePath: executable).resolvingSymlinksInPath()
        process.arguments = arguments
        // The caller reports a crash. Its backtrace would take seconds and tell an instructor nothing.
        let added: [String: String] = environment.merging(["SWIFT_BACKTRACE": "enable=no"]) { $1 }
        process.environment = ProcessInfo.processInfo.environment.merging(added) { $1 }
        let ends = Self.starting.withLock { _ -> [FileHandle]? in
            let (input, output) = (Pipe(), Pipe())
            let ends = [input.fileHandleForWriting, output.fileHandleForReading]
            for handle in ends { _ = fcntl(handle.fileDescriptor, F_SETFD, FD_CLOEXEC) }
            process.standardInput = input
            process.standardOutput = output
            process.standardError = FileHandle.nullDevice
            return (try? process.run()) == nil ? nil : ends
        }
        guard let ends else { return nil }
        (self.process, input, output) = (process, ends[0], ends[1])
        if isBackground { setpriority(__priority_which_t(PRIO_PROCESS.rawValue), id_t(process.processIdentifier), 19) }
    }

    package func send(_ line: String) {
        try? input.write(contentsOf: Data((line + "\n").utf8))
    }

    /// The next line, which is JSON; nil if the process has ended.
    package func receive<Value: Decodable>(_ type: Value.Type) -> Value? {
        let line = unread.withLock { unread -> Data? in
            var searched = unread.startIndex
            while true {
                if let end = unread[searched...].firstIndex(of: Self.newline) {
                    defer { unread = Data(unread[(end + 1)...]) }
                    return unread[..<end]
                }
                let data = output.availableData
                if data.isEmpty { return nil }
                searched = unread.endIndex
                unread += data
            }
        }
        return line.flatMap { try? JSONDecoder().decode(type, from: $0) }
    }

    package func stop() {
        if process.isRunning { kill(process.processIdentifier, SIGKILL) }
    }

    package func wait() -> Ending {
        process.waitUntilExit()
        guard process.terminationReason == .uncaughtSignal else { return .other }
        if process.terminationStatus == SIGXCPU { return .outOfTime }
        return [SIGINT, SIGTERM, SIGKILL].contains(process.terminationStatus) ? .killed : .other
    }
}
