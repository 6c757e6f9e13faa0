import Foundation

/// Expected output in the folder Golden beside the test.
package enum Golden {
    /// Whether expected files are written again instead of compared; `make record` sets this.
    package static let isRecording = ProcessInfo.processInfo.environment["SHARDLAB_RECORD"] == "1"

    package static func text(_ name: String, is text: String, test: String = #filePath) throws -> Bool {
        let file = URL(filePath: test).deletingLastPathComponent().appending(path: "Golden/\(name)")
        if isRecording { try Data(text.utf8).write(to: file) }
        return try String(contentsOf: file, encoding: .utf8) == text
    }
}
