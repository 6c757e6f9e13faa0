import Foundation
import Synchronization

/// A started process. Its output is read while it runs, so that the pipes cannot fill up.
final class Running: Sendable {
    private let process: Process
    private let input = Pipe()
    private let output: Drain
    private let error: Drain

    init(_ process: Process) throws {
        self.process = process
        let outputPipe = Pipe()
        let errorPipe = Pipe()
        process.standardInput = input
        process.standardOutput = outputPipe
        process.standardError = errorPipe
        output = Drain(outputPipe)
        error = Drain(errorPipe)
        try process.run()
        output.begin()
        error.begin()
    }

    func type(_ text: String) {
        try? input.fileHandleForWriting.write(contentsOf: Data(text.utf8))
    }

    func closeInput() {
        try? input.fileHandleForWriting.close()
    }

    /// What has been printed once it fits; nil if it does not within half a minute.
    func printed(until fits: (String) -> Bool) -> String? {
        Self.waits { fits(output.soFar()) } ? output.soFar() : nil
    }

    /// Something that is computed on a thread of its own.
    final class Later<Value: Sendable>: Sendable {
        private let result = Mutex<Result<Value, any Error>?>(nil)
        private let ended = DispatchSemaphore(value: 0)

        init(_ body: @escaping @Sendable () throws -> Value) {
            Thread.detachNewThread { [self] in
                let value = Result { try body() }
                result.withLock { $0 = value }
                ended.signal()
            }
        }

        func value() throws -> Value {
            ended.wait()
            ended.signal()
            guard let result = result.withLock({ $0 }) else { throw POSIXError(.ECANCELED) }
            return try result.get()
        }
    }

    /// Asks the process to end, as service managers do.
    func terminate() {
        process.terminate()
    }

    func wait() -> Shardlab.Result {
        let outputText = output.text()
        let errorText = error.text()
        process.waitUntilExit()
        return Shardlab.Result(status: process.terminationStatus, output: outputText, error: errorText)
    }

    /// Polls a condition until it is true, for at most half a minute.
    static func waits(until isSo: () -> Bool) -> Bool {
        for _ in 0..<1_500 {
            if isSo() { return true }
            Thread.sleep(forTimeInterval: 0.02)
        }
        return false
    }
}

/// Reads a pipe to its end on a thread of its own.
private final class Drain: Sendable {
    private let pipe: Pipe
    private let data = Mutex(Data())
    private let ended = DispatchSemaphore(value: 0)

    init(_ pipe: Pipe) {
        self.pipe = pipe
    }

    func begin() {
        Thread.detachNewThread { [self] in
            // What there is, without waiting for more.
            while case let piece = pipe.fileHandleForReading.availableData, !piece.isEmpty {
                data.withLock { $0.append(piece) }
            }
            ended.signal()
        }
    }

    func soFar() -> String {
        data.withLock { String(decoding: $0, as: UTF8.self) }
    }

    func text() -> String {
        ended.wait()
        return soFar()
    }
}
