import SystemIO

/// An error that ends a command, printed as `shardlab: what is wrong. What to do.`
struct Problem: UserError, Equatable {
    var message: String
    var kind: UserErrorKind

    init(_ message: String, kind: UserErrorKind = .invalidInput) {
        self.message = message
        self.kind = kind
    }
}
