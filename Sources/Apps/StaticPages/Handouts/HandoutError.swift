import SystemIO

/// A handout cannot be made or written.
package struct HandoutError: UserError, Equatable {
    package let message: String

    init(_ message: String) {
        self.message = message
    }
}
