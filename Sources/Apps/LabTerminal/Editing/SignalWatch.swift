import Foundation
import Synchronization

/// Detects Control-C, a return from the background and a new size of the window while a line is read; each of them ends the
/// blocked read.
struct SignalWatch {
    private static let interrupted = Atomic<Bool>(false)
    private static let resumed = Atomic<Bool>(false)
    private static let resized = Atomic<Bool>(false)
    private var former: [(signal: Int32, action: sigaction)] = []

    init(size: Bool = false) {
        Self.interrupted.store(false, ordering: .relaxed)
        watch(SIGINT) { _ in SignalWatch.interrupted.store(true, ordering: .relaxed) }
        watch(SIGCONT) { _ in SignalWatch.resumed.store(true, ordering: .relaxed) }
        if size { watch(SIGWINCH) { _ in SignalWatch.resized.store(true, ordering: .relaxed) } }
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

    /// True once after each change of the window.
    func takeResized() -> Bool { Self.resized.exchange(false, ordering: .relaxed) }

    func end() {
        for (signal, action) in former {
            var action = action
            sigaction(signal, &action, nil)
        }
    }
}
