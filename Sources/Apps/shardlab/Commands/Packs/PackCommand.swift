import ArgumentParser
import Authoring
import LabLibrary
import LabTerminal
import SystemIO

struct PackCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "pack",
        abstract: "Write labs to a pack, one file that others can add.",
        discussion: """
            The pack holds the labs with the enhancements, images, data files and scripts that they use. Bundled labs \
            are referred to and not copied. Labs with lint errors are refused, and so are files with variables that \
            no simulated service reads. A pack contains the solutions and answers: anyone who has it can read them.
            """)

    @Argument(
        help: ArgumentHelp("A course, a lab or a folder. Defaults to all your labs.", valueName: "course"),
        completion: .courses)
    var source: String?

    @Option(
        name: .shortAndLong,
        help: ArgumentHelp("The file or folder to write to. Defaults to NAME.labs.", valueName: "path"),
        completion: .file())
    var output: String?

    @Option(
        help: """
            The pack's name. Adding a pack replaces the one with the same name. Defaults to the lab, course or topic.
            """)
    var name: String?

    @OptionGroup var labs: LabsOptions

    @OptionGroup var data: PackFolder

    func validate() throws {
        if output == "" { throw ValidationError("--output must not be empty.") }
    }

    func run() throws {
        let library = try labs.searchPath(data)
        let draft = try PackDraft(source, name: name, in: library)
        ReportFormat.text.printScope(source.map { [$0] } ?? [], in: library)
        try ReportFormat.text.print(draft.diagnostics)
        guard let pack = draft.pack else {
            throw PlainError(
                "No pack was written. Fix any errors and remove any unused variables first.", kind: .failedCheck)
        }
        let (path, bytes) = try pack.write(to: output)
        try Console.printClean(PackText.written(pack, to: path, bytes: bytes, bundledLabs: draft.bundledLabs))
        for warning in draft.warnings { Console.warn(warning) }
    }
}
