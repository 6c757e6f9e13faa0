import Storage
import Synchronization

/// A form's inputs, from their arrival until they are answered.
final class PendingInput: Sendable {
    let text: String
    /// The version of the page that sent the inputs.
    let version: PageVersion
    /// Set when the learner presses Stop. The inputs may still have finished first.
    let isStopRequested = Atomic(false)
    let wasStopped = Atomic(false)
    /// How many inputs the form has.
    let count: Int
    /// The token of the `StopSignal` that was stored when it began, or empty for none. Nil until the store was read.
    private let earlierStop = Mutex<String?>(nil)

    init(text: String, version: PageVersion, count: Int = 1) {
        self.text = text
        self.version = version
        self.count = count
    }

    /// Whether the signal differs from the first one that this was called with.
    func isNew(_ signal: StopSignal?) -> Bool {
        let token: String = signal?.token ?? ""
        return earlierStop.withLock { earlier in
            earlier = earlier ?? token
            return earlier != token
        }
    }

    func startedAfter(_ signal: StopSignal) -> Bool { earlierStop.withLock { $0 == signal.token } }
}
