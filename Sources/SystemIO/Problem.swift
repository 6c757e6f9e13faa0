/// An error that ends a command, printed as `shardlab: what is wrong. What to do.`
package struct Problem: UserError, Equatable {
    package var message: String
    package var kind: UserErrorKind

    package init(_ message: String, kind: UserErrorKind = .invalidInput) {
        self.message = message
        self.kind = kind
    }
}
