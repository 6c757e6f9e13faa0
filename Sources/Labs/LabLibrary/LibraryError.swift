import Storage
package import SystemIO

/// A lab, a course or a learner's attempt cannot be found or used.
package struct LibraryError: UserError, Equatable {
    package let message: String
    package let kind: UserErrorKind

    package init(_ message: String, kind: UserErrorKind = .invalidInput) {
        self.message = message
        self.kind = kind
    }

    /// Runs `body`, and rethrows an error of the progress store as one of the library.
    static func wrapping<T>(_ body: () throws(ProgressError) -> T) throws(LibraryError) -> T {
        do {
            return try body()
        } catch {
            throw LibraryError(error.description)
        }
    }
}
