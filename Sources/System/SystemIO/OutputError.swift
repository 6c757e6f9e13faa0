/// Standard output cannot be written.
package struct OutputError: UserError, Equatable {
    package let message: String
}
