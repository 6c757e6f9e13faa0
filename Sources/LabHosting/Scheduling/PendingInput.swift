import Synchronization

/// A form's inputs, from their arrival until they are answered.
final class PendingInput: Sendable {
    let text: String
    /// Of the page that sent them.
    let version: PageVersion
    /// Set when the learner presses Stop. The inputs may still have finished first.
    let isStopRequested = Atomic(false)
    let wasStopped = Atomic(false)

    init(text: String, version: PageVersion) {
        self.text = text
        self.version = version
    }
}
