import Foundation
import SystemIO

/// Reads lines without editing or cursor movement, for screen readers and terminals that libedit does not support.
final class PlainPrompt: LineSource {
    private let bytes = InputBuffer(STDIN_FILENO)
    private var asyncOutput: AsyncOutput?

    var isTyped: Bool { true }

    func next(prompt: String) throws -> InputLine {
        var prompt: String = prompt
        let signals = SignalWatch(for: bytes)
        defer { signals.end() }
        try Console.write(prompt)
        let line = try bytes.line {
            if signals.wasInterrupted { return false }
            if signals.takeResumed() { try Console.write(prompt) }
            if let asyncOutput, asyncOutput.isDue() {
                try Console.write("\n")
                prompt = try asyncOutput.show(before: prompt)
                try Console.write(prompt)
            }
            return true
        }
        guard let line else {
            guard signals.wasInterrupted else { return .end }
            try Console.write("\n")
            return .interrupted
        }
        return .text(String(decoding: line, as: UTF8.self))
    }

    func upcoming() -> UpcomingLine { UpcomingLine(bytes.available(withinMs: UpcomingLine.pasteGapMs)) }

    func allow(_ asyncOutput: AsyncOutput) {
        self.asyncOutput = asyncOutput
        bytes.timeoutMs = AsyncOutput.intervalMs
    }

    func discardTypeahead() { bytes.drop() }

    func addToHistory(_ input: String) {}
}
