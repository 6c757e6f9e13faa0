import Foundation
import LabEngine
package import SystemIO

/// Exchanges lines of JSON with a worker for untrusted work. It starts the process when needed, also after a crash.
package final class WorkerClient {
    package enum Outcome<Value> {
        case answered(Value)
        case notStarted
        case ended(ChildProcess.Ending)
    }

    private let command: WorkerCommand
    private var process: ChildProcess?
    /// What has arrived after the last line that was received.
    private var unread: [UInt8] = []

    package init(_ command: WorkerCommand) {
        self.command = command
    }

    deinit { stop() }

    /// Sends a request, and sends it once more to a new process if the first one is killed from outside.
    ///
    /// - Parameters:
    ///   - shouldRetry: False if the caller has killed the process itself.
    ///   - answer: Calls `receive` until it has the result. Nil if the process ends before that.
    package func send<Value>(
        _ request: some Encodable, shouldRetry: () -> Bool = { true }, answer: (ChildProcess) throws -> Value?
    ) rethrows -> Outcome<Value> {
        process = process ?? (try? command.start())
        guard let process, let line = try? JSONLine.encode(request) else { return .notStarted }
        try? FileHandle(fileDescriptor: process.socket).write(contentsOf: Data((line + "\n").utf8))
        if let value = try answer(process) { return .answered(value) }
        let ending = stop() ?? .killed
        return ending == .killed && shouldRetry()
            ? try send(request, shouldRetry: { false }, answer: answer) : .ended(ending)
    }

    /// The next line, or nil if the process has ended.
    package func receive<Message: Decodable>(_ type: Message.Type) -> Message? {
        guard let process else { return nil }
        var searched = 0
        var buffer = [UInt8](repeating: 0, count: 1 << 16)
        while true {
            if let end = unread[searched...].firstIndex(of: UInt8(ascii: "\n")) {
                defer { unread.removeSubrange(...end) }
                return try? JSONDecoder().decode(type, from: Data(unread[..<end]))
            }
            searched = unread.count
            let count = read(process.socket, &buffer, buffer.count)
            if count < 0, errno == EINTR { continue }
            guard count > 0 else { return nil }
            unread += buffer[..<count]
        }
    }

    @discardableResult
    private func stop() -> ChildProcess.Ending? {
        guard let process else { return nil }
        self.process = nil
        unread = []
        defer { close(process.socket) }
        return process.reap()
    }
}
