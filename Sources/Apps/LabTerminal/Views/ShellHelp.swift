import LabEngine
import LabSandbox
import LabShell
import LabViews
import SystemIO

/// `:help NAME`: the shell's help on a name.
struct ShellHelp {
    let session: Session

    /// Runs on copies, so that a view changes nothing.
    func lines(_ name: String) -> Result<[String], PlainError> {
        var shell = session.state.shell
        var sandbox = session.state.sandbox
        return Self.lines(name) { shell.run($0, on: &sandbox) }
    }

    static func lines(_ name: String, run: (String) -> ShellResult) -> Result<[String], PlainError> {
        guard name.allSatisfy({ $0.isLetter || $0.isNumber || "._$".contains($0) }) || HelpText.topic(name) != nil
        else {
            return .failure(PlainError("No help found for \(name). Try :help sh or :help load.start."))
        }
        let result = run("help(\"\(name)\")")
        if let error = result.error { return .failure(PlainError(error.text)) }
        return .success(
            TerminalText.clean(result.text).split(separator: "\n", omittingEmptySubsequences: false).map(String.init))
    }
}
