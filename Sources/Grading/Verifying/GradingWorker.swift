import Foundation
import LabEngine
import Synchronization

/// A process that grades one file after another, and is restarted after a file that crashed it.
final class GradingWorker {
    private let command: WorkerCommand
    private var running: Running?

    private struct Running {
        let process: Process
        let input: FileHandle
        let output: FileHandle
    }

    init(_ command: WorkerCommand) {
        self.command = command
    }

    func grade(_ file: SubmittedFile, retries: Int = 1) -> VerifiedFile {
        running = running ?? start()
        guard let running, let request = try? JSONLine.encode(file) else {
            return VerifiedFile(file, refusal: "Cannot start a process to replay it. Try again with fewer files.")
        }
        try? running.input.write(contentsOf: Data((request + "\n").utf8))
        if let answer = answer(from: running.output) { return answer }
        self.running = nil
        running.process.waitUntilExit()
        if retries > 0, Self.wasKilled(running.process) { return grade(file, retries: retries - 1) }
        return VerifiedFile(file, refusal: Self.reason(running.process))
    }

    func stop() {
        // An empty line ends it even if another process has inherited the pipe.
        try? running?.input.write(contentsOf: Data("\n".utf8))
        running?.process.waitUntilExit()
        running = nil
    }

    /// Nil if the process has ended.
    private func answer(from output: FileHandle) -> VerifiedFile? {
        var line = Data()
        while line.last != UInt8(ascii: "\n") {
            let data = output.availableData
            if data.isEmpty { return nil }
            line += data
        }
        return try? JSONDecoder().decode(WorkerService.Reply.self, from: line).result
    }

    /// Such a signal comes from outside, for example during a shutdown, and says nothing about the file.
    private static func wasKilled(_ process: Process) -> Bool {
        process.terminationReason == .uncaughtSignal && [SIGINT, SIGTERM, SIGKILL].contains(process.terminationStatus)
    }

    private static func reason(_ process: Process) -> String {
        process.terminationReason == .uncaughtSignal && process.terminationStatus == SIGXCPU
            ? "Its replay took too long and was stopped. The limit is \(ResourceLimits.maxMinutes) minutes of CPU time."
            : "Its replay crashed: it needed more than \(ResourceLimits.maxGiB) GiB of memory, or hit a bug in shardlab. Please report it and attach the file."
    }

    /// Held while a process is started, so that none inherits another's pipes: their ends would not be noticed.
    private static let starting = Mutex(())

    private func start() -> Running? {
        Self.starting.withLock { _ in
            let process = Process()
            process.executableURL = URL(filePath: command.executable).resolvingSymlinksInPath()
            process.arguments = command.arguments
            // A crash is reported above; its backtrace would take seconds and tell an instructor nothing.
            process.environment = ProcessInfo.processInfo.environment.merging(["SWIFT_BACKTRACE": "enable=no"]) { $1 }
            let (input, output) = (Pipe(), Pipe())
            for handle in [input.fileHandleForWriting, output.fileHandleForReading] {
                _ = fcntl(handle.fileDescriptor, F_SETFD, FD_CLOEXEC)
            }
            process.standardInput = input
            process.standardOutput = output
            process.standardError = FileHandle.nullDevice
            guard (try? process.run()) != nil else { return nil }
            if command.isBackground {
                setpriority(__priority_which_t(PRIO_PROCESS.rawValue), id_t(process.processIdentifier), 19)
            }
            return Running(process: process, input: input.fileHandleForWriting, output: output.fileHandleForReading)
        }
    }
}
