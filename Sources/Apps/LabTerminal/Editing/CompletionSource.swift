import LabEngine

/// Holds the session after the last input, for tab completion.
final class CompletionSource {
    var session: Session?

    /// Completions of the last word of `line`: session commands after a colon, otherwise shell names.
    func words(_ line: String) -> [String] { session?.completions(of: line) ?? [] }
}
