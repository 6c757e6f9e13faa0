package import LabFormat
import LabShell
import ShellSyntax

/// A command of a solution or a wrong answer, as written in the lab's file.
package struct RouteCommand: Sendable, Hashable {
    package let text: String
    package let lines: ClosedRange<Int>
    package let notes: [CommandNote]
    /// The expected output of the command's block.
    package let output: ExpectedOutput?

    var isWait: Bool { text.hasPrefix("wait(") }
    /// A note on a listener allows it to fail.
    package var isListener: Bool { text.hasPrefix("events.on(") }

    /// The words of its `// fails:` comment.
    package var expectedError: String? {
        for case .fails(let words) in notes.map(\.kind) { return words }
        return nil
    }

    /// Whether the lab says that the command fails, by a comment or by an `output` that names the error.
    package func mayFail(with error: String) -> Bool {
        if let expectedError { return error.contains(expectedError) }
        let name = error.prefix { $0 != ":" && $0 != "[" }
        return !name.isEmpty && output?.text.contains(name) == true
    }
}
