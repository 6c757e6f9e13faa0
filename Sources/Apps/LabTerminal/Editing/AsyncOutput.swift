/// Output that may arrive while a line is being read.
struct AsyncOutput {
    /// The polling interval while waiting for input.
    static let intervalMs: Int32 = 100

    let isDue: () -> Bool
    /// Prints the output on separate lines, and returns the session's current prompt.
    let show: () throws -> String

    /// Shows the output, and returns the prompt with which reading continues.
    func show(before prompt: String) throws -> String {
        let current: String = try show()
        return prompt.hasSuffix("... ") ? prompt : current
    }
}
