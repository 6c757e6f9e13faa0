/// Assertions that are switched on at run time. Swift's own are compiled out of the release build, which the tests use.
package enum Assert {
    /// Assertions are always on in the Swift tests. The program sets this once, before it starts any thread.
    nonisolated(unsafe) package static var isEnabled: Bool = true

    /// Reports a bug. With assertions off it returns, so the caller must be able to continue.
    package static func fail(_ message: @autoclosure () -> String, file: StaticString = #fileID, line: UInt = #line) {
        if isEnabled { fatalError("Assertion failed: \(message())", file: file, line: line) }
    }

    /// Fails if there are any violations. With assertions off they are not computed.
    package static func noViolations(
        _ violations: @autoclosure () -> [String], file: StaticString = #fileID, line: UInt = #line
    ) {
        guard isEnabled else { return }
        let found = violations()
        if !found.isEmpty { fail(found.joined(separator: "; "), file: file, line: line) }
    }
}
