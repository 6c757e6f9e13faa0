import Foundation
package import Testing

/// How long a test waits for a thread, a process or a socket. Only a failing test should ever reach it.
///
/// A suspended test may not resume until others have finished, which can take minutes on a busy machine. The timeout is
/// shorter than the silence after which `make test-all` stops a suite.
package let testTimeoutSeconds = 25 * 60

/// Polls until the condition is true. Otherwise the test fails with "Timed out waiting for `what`".
@_disfavoredOverload
package func eventually(
    _ what: @autoclosure () -> String, sourceLocation: SourceLocation = #_sourceLocation,
    _ condition: () throws -> Bool
) throws {
    var polls = Polls()
    while try !condition() {
        try polls.count(what, sourceLocation)
        Thread.sleep(forTimeInterval: Polls.intervalSeconds)
    }
}

/// Like the synchronous version, but does not block a thread between polls.
package func eventually(
    _ what: @autoclosure () -> String, sourceLocation: SourceLocation = #_sourceLocation,
    _ condition: () async throws -> Bool
) async throws {
    var polls = Polls()
    while try await !condition() {
        try polls.count(what, sourceLocation)
        try await Task.sleep(for: .seconds(Polls.intervalSeconds))
    }
}

/// Times out only after both the deadline and a minimum number of polls, because other tests can occupy all threads
/// for minutes.
private struct Polls {
    static let intervalSeconds = 0.01

    private let deadline = ContinuousClock.now + .seconds(120)
    private var remaining = 2_000

    mutating func count(_ what: () -> String, _ sourceLocation: SourceLocation) throws {
        remaining -= 1
        if remaining > 0 { return }
        try #require(ContinuousClock.now < deadline, "Timed out waiting for \(what())", sourceLocation: sourceLocation)
    }
}
