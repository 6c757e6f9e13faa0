import Foundation
import Synchronization

/// Something that a benchmark must undo, even when it is interrupted: a server, a folder or a schema.
struct Cleanup: Sendable {
    typealias Action = @Sendable () -> Void

    private let id = UUID()

    /// Oldest first. The lock is held while an action is set up or runs.
    private static let pending = Mutex<[(id: UUID, action: Action)]>([])
    private static let signals = Pipe()
    private nonisolated(unsafe) static var signalDescriptor: Int32 = -1

    /// Registers `action` if `setUp` succeeds. Signal cleanup cannot run between the two.
    init(after setUp: () throws -> Void = {}, _ action: @escaping Action) rethrows {
        _ = Self.signalWatch
        try Self.pending.withLock { [id] pending in
            try setUp()
            pending.append((id, action))
        }
    }

    func run() {
        Self.pending.withLock { pending in
            if let index = pending.firstIndex(where: { $0.id == id }) { pending.remove(at: index).action() }
        }
    }

    /// Signal handlers can safely do little, so ours writes to a pipe, and a thread runs the actions and exits.
    private static let signalWatch: Void = {
        signalDescriptor = signals.fileHandleForWriting.fileDescriptor
        for number in [SIGINT, SIGTERM, SIGHUP] {
            signal(number) { number in
                var byte = UInt8(number)
                _ = write(Cleanup.signalDescriptor, &byte, 1)
            }
        }
        Thread.detachNewThread {
            guard let number: UInt8 = signals.fileHandleForReading.availableData.first else { return }
            pending.withLock { pending -> Void in
                for entry in pending.reversed() { entry.action() }
                _exit(128 + Int32(number))
            }
        }
    }()
}
