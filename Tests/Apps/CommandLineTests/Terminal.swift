import Foundation
import Synchronization
import Testing

/// A `shardlab run` at a terminal of its own, where keys make signals.
final class Terminal: Sendable {
    private let process = Process()
    private let master: Int32
    private let shown = Mutex("")

    private static let setsid = "/usr/bin/setsid"
    /// TIOCSPTLCK and TIOCGPTN, which are macros that Swift does not see.
    private static let (setLock, getNumber): (UInt, UInt) = (0x4004_5431, 0x8004_5430)

    init(_ shardlab: Shardlab, _ arguments: String..., columns: UInt16 = 80) throws {
        try #require(
            FileManager.default.isExecutableFile(atPath: Self.setsid), "Install util-linux: this test needs setsid.")
        master = Foundation.open("/dev/ptmx", O_RDWR | O_NOCTTY)
        var (unlocked, number): (Int32, UInt32) = (0, 0)
        guard master >= 0, ioctl(master, Self.setLock, &unlocked) == 0, ioctl(master, Self.getNumber, &number) == 0
        else {
            throw POSIXError(.ENODEV)
        }
        Self.resize(master, columns)
        let line = FileHandle(
            fileDescriptor: Foundation.open("/dev/pts/\(number)", O_RDWR | O_NOCTTY), closeOnDealloc: true)
        // A session of its own makes the terminal the controlling one.
        process.executableURL = URL(filePath: Self.setsid)
        process.arguments = ["--ctty", "--wait", Shardlab.binary.path] + arguments
        process.currentDirectoryURL = shardlab.folder
        process.environment = [
            "XDG_DATA_HOME": shardlab.folder.appending(path: "data").path, "PATH": "/usr/bin:/bin",
            "HOME": shardlab.folder.path, "TERM": "xterm", "NO_COLOR": "1", "LC_ALL": "C.UTF-8",
        ]
        process.standardInput = line
        process.standardOutput = line
        process.standardError = line
        try Self.withAllSignals { try process.run() }
        try line.close()
        Thread.detachNewThread { [self] in
            var piece = [UInt8](repeating: 0, count: 65_536)
            while true {
                let count = read(master, &piece, piece.count)
                guard count > 0 else { break }
                shown.withLock { $0 += String(decoding: piece.prefix(count), as: UTF8.self) }
            }
        }
    }

    deinit { close(master) }

    /// A child inherits the signals that its thread blocks, and threads that run tests block all.
    private static func withAllSignals(_ body: () throws -> Void) rethrows {
        var (none, before) = (sigset_t(), sigset_t())
        sigemptyset(&none)
        pthread_sigmask(SIG_SETMASK, &none, &before)
        defer { pthread_sigmask(SIG_SETMASK, &before, nil) }
        try body()
    }

    private static func resize(_ master: Int32, _ columns: UInt16) {
        var size = winsize(ws_row: 40, ws_col: columns, ws_xpixel: 0, ws_ypixel: 0)
        _ = ioctl(master, UInt(TIOCSWINSZ), &size)
    }

    func resize(columns: UInt16) { Self.resize(master, columns) }

    func type(_ text: String) {
        var text = text
        text.withUTF8 { _ = write(master, $0.baseAddress, $0.count) }
    }

    /// Everything that was shown, without the sequences that move the cursor.
    var text: String {
        var text = ""
        for scalar in shown.withLock({ $0 }).unicodeScalars where scalar != "\r" && scalar != "\u{7}" {
            text.unicodeScalars.append(scalar)
        }
        return text.replacing(/\u{1B}(\[[0-9;?]*[A-Za-z]|[=>])/, with: "")
    }

    /// Waits until a text has been shown a number of times.
    func shows(_ part: String, times: Int = 1) -> Bool {
        Running.waits { text.ranges(of: part).count >= times }
    }

    func status() -> Int32 {
        process.waitUntilExit()
        return process.terminationStatus
    }
}
