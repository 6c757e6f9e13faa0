package import SystemIO

/// An evidence report cannot be built or written.
package struct EvidenceError: UserError, Equatable {
    package let message: String
    package let kind: UserErrorKind

    init(_ message: String, kind: UserErrorKind = .invalidInput) {
        self.message = message
        self.kind = kind
    }

    init(_ error: some UserError) {
        self.init(error.message, kind: error.kind)
    }
}
