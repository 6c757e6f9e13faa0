import Foundation

/// A terminal for a `TestProcess`, where keys such as Ctrl-C send signals.
package struct PseudoTerminal: Sendable {
    /// TIOCSPTLCK and TIOCGPTN are macros that Swift does not import.
    private static let setLock: UInt = 0x4004_5431
    private static let getNumber: UInt = 0x8004_5430

    let master: FileHandle
    let path: String

    package init(columns: UInt16) throws {
        let descriptor = open("/dev/ptmx", O_RDWR | O_NOCTTY | O_CLOEXEC)
        var (lock, number): (Int32, UInt32) = (0, 0)
        guard ioctl(descriptor, Self.setLock, &lock) == 0, ioctl(descriptor, Self.getNumber, &number) == 0 else {
            throw POSIXError(.ENODEV)
        }
        master = FileHandle(fileDescriptor: descriptor, closeOnDealloc: true)
        path = "/dev/pts/\(number)"
        resize(columns: columns)
    }

    package func resize(columns: UInt16) {
        var size = winsize(ws_row: 40, ws_col: columns, ws_xpixel: 0, ws_ypixel: 0)
        _ = ioctl(master.fileDescriptor, UInt(TIOCSWINSZ), &size)
    }
}
