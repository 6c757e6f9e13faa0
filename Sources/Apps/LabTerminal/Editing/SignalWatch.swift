import Foundation
import Synchronization

/// Detects Control-C, a return from the background and a window resize while a line is read. Each interrupts the
/// blocked read.
struct SignalWatch {
    private static let interrupted = Atomic<Bool>(false)
    private static let resumed = Atomic<Bool>(false)
    private static let resized = Atomic<Bool>(false)
    /// The handlers write to this pipe, so that a signal is not lost if it arrives just before a read.
    private static let wakeup: (reading: Int32, writing: Int32) = {
        var ends: [Int32] = [-1, -1]
        guard pipe(&ends) == 0 else { return (-1, -1) }
        for end in ends {
            _ = fcntl(end, F_SETFD, FD_CLOEXEC)
            _ = fcntl(end, F_SETFL, O_NONBLOCK)
        }
        return (ends[0], ends[1])
    }()
    private var former: [(signal: Int32, action: sigaction)] = []

    init(for input: InputBuffer, size: Bool = false) {
        // The first access creates the pipe, which is not safe in a signal handler.
        input.wakeup = Self.wakeup.reading
        Self.interrupted.store(false, ordering: .relaxed)
        watch(SIGINT) { _ in SignalWatch.set(SignalWatch.interrupted) }
        watch(SIGCONT) { _ in SignalWatch.set(SignalWatch.resumed) }
        if size { watch(SIGWINCH) { _ in SignalWatch.set(SignalWatch.resized) } }
    }

    private static func set(_ flag: borrowing Atomic<Bool>) {
        let savedErrno: Int32 = errno
        flag.store(true, ordering: .relaxed)
        var byte: UInt8 = 0
        _ = write(wakeup.writing, &byte, 1)
        errno = savedErrno
    }

    private mutating func watch(_ signal: Int32, _ handler: @escaping @convention(c) (Int32) -> Void) {
        var watching = sigaction()
        var before = sigaction()
        watching.__sigaction_handler.sa_handler = handler
        // No SA_RESTART: the blocked read must return.
        sigaction(signal, &watching, &before)
        former.append((signal, before))
    }

    var wasInterrupted: Bool { Self.interrupted.load(ordering: .relaxed) }

    /// True once after each return from the background.
    func takeResumed() -> Bool { Self.resumed.exchange(false, ordering: .relaxed) }

    /// True once after each window resize.
    func takeResized() -> Bool { Self.resized.exchange(false, ordering: .relaxed) }

    func end() {
        for (signal, action) in former {
            var action = action
            sigaction(signal, &action, nil)
        }
    }
}
