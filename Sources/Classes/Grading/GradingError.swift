import Storage
package import SystemIO

/// Work cannot be submitted, or submissions, a deadline or a class list cannot be used.
package struct GradingError: UserError, Equatable {
    package let message: String
    package let kind: UserErrorKind

    init(_ message: String, kind: UserErrorKind = .invalidInput) {
        self.message = message
        self.kind = kind
    }

    /// Runs `body`, and rethrows errors of the library and the progress store as grading errors.
    static func wrapping<T>(_ body: () throws -> T) throws(GradingError) -> T {
        do {
            return try body()
        } catch let error as any UserError {
            throw GradingError(error.message, kind: error.kind)
        } catch let error as ProgressError {
            throw GradingError(error.description)
        } catch {
            throw GradingError("\(error). This is a bug in shardlab. Please report it.", kind: .bug)
        }
    }
}
