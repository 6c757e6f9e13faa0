import LabEngine

/// Gives completion the session as it is after the last input.
final class CompletionSource {
    var session: Session?

    /// Completions of the last word of `line`: the session's words after a colon, else names of the shell.
    func words(_ line: String) -> [String] { session?.completions(of: line) ?? [] }
}
