import Synchronization

/// A request to end a running input, as by Control-C.
///
/// The input then ends with an error that no `catch` sees. What it did so far must be discarded, because that depends on
/// how fast the machine was.
package final class StopRequest: Sendable {
    /// The default request, for inputs that do not run inside `watch`.
    package static let process = StopRequest()
    @TaskLocal package static var current = process

    private let requested = Atomic<Bool>(false)
    private let paused = Atomic<Bool>(false)
    private let parent: StopRequest?
    private let waitForResume: @Sendable () -> Void

    /// - Parameters:
    ///   - parent: A request that also stops and pauses the input.
    ///   - waitForResume: Blocks the input's thread until `isPaused` may have changed.
    package init(parent: StopRequest? = nil, waitForResume: @escaping @Sendable () -> Void = {}) {
        self.parent = parent
        self.waitForResume = waitForResume
    }

    package var isRequested: Bool { requested.load(ordering: .relaxed) || parent?.isRequested == true }

    /// Holds the input at its next `poll`. Unlike a stop, this does not change its result.
    package var isPaused: Bool {
        get { paused.load(ordering: .relaxed) }
        set { paused.store(newValue, ordering: .relaxed) }
    }

    /// Waits while the input is paused, and returns whether it must stop. Only the input's own thread calls this.
    package func poll() -> Bool {
        while isPaused, !isRequested { waitForResume() }
        return parent?.poll() == true || isRequested
    }

    /// Requests the stop. Returns false if it was already requested. Safe in a signal handler.
    package func make() -> Bool { !requested.exchange(true, ordering: .relaxed) }

    /// Clears the request. Call this before an input begins.
    package func reset() { requested.store(false, ordering: .relaxed) }

    /// Runs `body` with this as the current request, so that no other request stops its inputs.
    package func watch<Result>(_ body: () -> Result) -> Result { Self.$current.withValue(self) { body() } }
}
