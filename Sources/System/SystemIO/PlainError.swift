/// An error that is only a message for the user. It may name paths, so a server must not show it to visitors.
package struct PlainError: UserError, Equatable {
    package let message: String
    package let kind: UserErrorKind

    package init(_ message: String, kind: UserErrorKind = .invalidInput) {
        self.message = message
        self.kind = kind
    }
}
