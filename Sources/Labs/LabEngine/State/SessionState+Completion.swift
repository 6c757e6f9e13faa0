import LabShell

extension SessionState {
    /// The names that may complete the line.
    package func complete(_ line: String) -> [String] {
        shell.complete(line, sandbox: sandbox)
    }
}
