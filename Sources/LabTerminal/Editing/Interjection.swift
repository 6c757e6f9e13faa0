/// Output that may arrive while a line is being read.
struct Interjection {
    /// How often a waiting reader asks.
    static let intervalMs: Int32 = 100

    let isDue: () -> Bool
    /// Prints it on lines of its own, and returns the session's current prompt.
    let show: () throws -> String

    /// Shows it, and returns the prompt with which reading continues.
    func show(before prompt: String) throws -> String {
        let current: String = try show()
        return prompt.hasSuffix("... ") ? prompt : current
    }
}
