import LabEngine
import LabSandbox
import LabShell
import LabViews
import SystemIO

/// `:help NAME`: the shell's help on a name.
struct ShellHelp {
    let session: Session

    /// Runs on copies, so that a view changes nothing.
    func lines(_ name: String) -> Result<[String], TerminalError> {
        guard name.allSatisfy({ $0.isLetter || $0.isNumber || "._$".contains($0) }) else {
            return .failure(TerminalError("No help found for \(name). Try :help sh or :help load.start."))
        }
        var shell = session.state.shell
        var sandbox = session.state.sandbox
        let result = shell.run("help(\"\(name)\")", on: &sandbox)
        if let error = result.error { return .failure(TerminalError(error.text)) }
        return .success(
            TerminalText.clean(result.text).split(separator: "\n", omittingEmptySubsequences: false).map(String.init))
    }
}
