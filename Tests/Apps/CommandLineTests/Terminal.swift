import Foundation
import TestSupport
import Testing

/// A `shardlab` at a terminal of its own.
struct Terminal {
    private let terminal: PseudoTerminal
    private let process: TestProcess

    init(_ shardlab: Shardlab, _ arguments: String..., columns: UInt16 = 80) throws {
        terminal = try PseudoTerminal(columns: columns)
        let environment = shardlab.environment.merging(["TERM": "xterm", "NO_COLOR": "1", "LC_ALL": "C.UTF-8"]) { $1 }
        process = try TestProcess(
            [Shardlab.binary.path] + arguments, in: shardlab.folder, environment: environment, terminal: terminal)
    }

    func resize(columns: UInt16) { terminal.resize(columns: columns) }

    func type(_ text: String) { process.type(text) }

    /// Everything that was shown, without the sequences that move the cursor.
    var text: String {
        var text = ""
        for scalar in process.output.unicodeScalars where scalar != "\r" && scalar != "\u{7}" {
            text.unicodeScalars.append(scalar)
        }
        return text.replacing(/\u{1B}(\[[0-9;?]*[A-Za-z]|[=>])/, with: "")
    }

    /// Waits until a text has been shown a number of times.
    func wait(for part: String, times: Int = 1, sourceLocation: SourceLocation = #_sourceLocation) throws {
        try eventually("\(part.debugDescription) in:\n\(text)", sourceLocation: sourceLocation) {
            text.ranges(of: part).count >= times
        }
    }

    func status() throws -> Int32 { try process.wait().status }
}
