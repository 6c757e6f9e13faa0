package import Foundation
package import Testing

/// Compares output with recorded files.
package enum Golden {
    /// Whether the files are written again instead of compared; `make record` sets this.
    package static let isRecording = ProcessInfo.processInfo.environment["SHARDLAB_RECORD"] == "1"

    /// Compares with the file `Golden/NAME` beside the calling source file.
    package static func expect(
        _ text: String, named name: String, test: String = #filePath, sourceLocation: SourceLocation = #_sourceLocation
    ) throws {
        let file = URL(filePath: test).deletingLastPathComponent().appending(path: "Golden/\(name)")
        try expect(text, in: file, sourceLocation: sourceLocation)
    }

    /// Reports the first line that differs.
    package static func expect(_ text: String, in file: URL, sourceLocation: SourceLocation = #_sourceLocation) throws {
        if isRecording { return try file.deletingLastPathComponent().write(text, to: file.lastPathComponent) }
        let recorded = try String(contentsOf: file, encoding: .utf8)
        if text == recorded { return }
        let lines = [text, recorded].map { $0.components(separatedBy: "\n") + ["(end of file)"] }
        let index = zip(lines[0], lines[1]).prefix { $0 == $1 }.count
        Issue.record(
            """
            \(file.path):\(index + 1) differs. If that is intended, run `make record`.
            actual:   \(lines[0][index])
            recorded: \(lines[1][index])
            """, sourceLocation: sourceLocation)
    }
}
