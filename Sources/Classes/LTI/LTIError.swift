/// Why a message was refused, or a platform could not be used. It contains no token, so it can be logged.
package struct LTIError: Error, Sendable, Hashable, CustomStringConvertible {
    /// A whole sentence.
    package let description: String

    package init(_ description: String) {
        self.description = description
    }
}
