import ArgumentParser
import LabTerminal
import SystemIO

/// The option `--yes` of the commands that cannot be undone.
struct ConfirmationOption: ParsableArguments {
    @Flag(help: "Do not ask for confirmation at a terminal.")
    var yes = false

    /// Throws unless the user agrees. A script that is not at a terminal is not asked.
    func require(_ question: String) throws {
        guard !yes, TerminalFacts.now().isInputTerminal else { return }
        try Self.ask("\(question) This cannot be undone.")
    }

    /// Throws unless the user types yes.
    static func ask(_ question: String) throws {
        // Standard output may be redirected.
        Console.printCleanError("\(question) Type yes to confirm.")
        guard ["y", "yes"].contains(readLine()?.lowercased()) else { throw PlainError("Nothing was changed.") }
    }
}
