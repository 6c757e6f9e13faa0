/// Counts the calls of `quit`. A terminal compares the count before and after an input, so a replay never makes it
/// exit.
package struct ExitRequests: Sendable {
    private var count = 0
    private var lastCode: Int32 = 0

    mutating func record(code: Int32) {
        count += 1
        lastCode = code
    }

    /// The code that was passed to `quit` since an earlier value; nil if it was not called.
    package func code(since earlier: ExitRequests) -> Int32? { count > earlier.count ? lastCode : nil }
}
