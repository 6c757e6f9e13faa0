import Foundation
import Testing

@testable import LabTerminal

@Suite("Signals while a line is read")
struct SignalWatchTests {
    @Test("A signal that arrives before the read still ends it")
    func earlySignal() throws {
        let pipe = Pipe()
        let bytes = InputBuffer(pipe.fileHandleForReading.fileDescriptor)
        let signals = SignalWatch(for: bytes)
        defer { signals.end() }
        // A real signal could reach another thread, and arrive later.
        var action = sigaction()
        sigaction(SIGINT, nil, &action)
        action.__sigaction_handler.sa_handler(SIGINT)
        try pipe.fileHandleForWriting.write(contentsOf: Data([1]))
        #expect([bytes.next(), bytes.next()] == [.interrupted, .byte(1)])
        #expect(signals.wasInterrupted)
    }
}
