import Foundation
import SystemIO
import WireServer

/// `shardlab sandbox --control`: admin commands on standard input, and their replies on standard output.
enum SandboxControl {
    private static let maxLineBytes = 1 << 20

    /// Exits at the end of the input, which also occurs when the parent process is killed.
    static func start(for owner: SandboxOwner) {
        Thread.detachNewThread {
            answerCommands(with: owner)
            _exit(0)
        }
    }

    /// `readLine` would hold the lock of `stdin`, for which `exit` may wait after a signal.
    private static func answerCommands(with owner: SandboxOwner) {
        var buffer = [UInt8](repeating: 0, count: 4_096)
        var line: [UInt8] = []
        while true {
            let count: Int = buffer.withUnsafeMutableBytes { read(STDIN_FILENO, $0.baseAddress, $0.count) }
            if count < 0, errno == EINTR { continue }
            guard count > 0 else { return }
            for byte in buffer[..<count] {
                if byte == UInt8(ascii: "\n") {
                    try? Console.print(owner.administer(json: String(decoding: line, as: UTF8.self)))
                    line = []
                } else if line.count < maxLineBytes {
                    line.append(byte)
                }
            }
        }
    }
}
