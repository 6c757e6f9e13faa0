import Synchronization

/// A request to end a running input, as by Control-C.
///
/// The input then ends with an error that no `catch` sees. What it did so far must be discarded, because that depends on
/// how fast the machine was.
package final class StopRequest: Sendable {
    /// Stops the inputs that do not run under a request of their own.
    package static let process = StopRequest()
    @TaskLocal package static var current = process

    private let requested = Atomic<Bool>(false)

    package init() {}

    package var isMade: Bool { requested.load(ordering: .relaxed) }

    /// Returns false if it was made before. Safe in a signal handler.
    package func make() -> Bool { !requested.exchange(true, ordering: .relaxed) }

    /// Before an input begins.
    package func reset() { requested.store(false, ordering: .relaxed) }

    /// Runs `body`, whose inputs only this request stops.
    package func watch<Result>(_ body: () -> Result) -> Result { Self.$current.withValue(self) { body() } }
}
