package import SystemIO

/// A script, a view or an attempt cannot be opened, or an input cannot be stored.
package struct TerminalError: UserError, Equatable {
    package let message: String
    package let kind: UserErrorKind

    init(_ message: String, kind: UserErrorKind = .invalidInput) {
        self.message = message
        self.kind = kind
    }
}
