import ArgumentParser
import Authoring
import Foundation
import LabLibrary
import LabViews
import SystemIO
import Wording

struct PackCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "pack",
        abstract: "Write a course or a folder of labs to one file, to hand it out.",
        discussion: """
            The pack holds the labs with the enhancements, images, data files and scripts that they use. Bundled labs \
            are referred to and not copied. Labs with lint errors are refused. A pack contains the solutions and \
            answers: anyone who has it can read them.
            """)

    @Argument(
        help: ArgumentHelp("A course, a lab or a folder. Defaults to all your labs.", valueName: "course"),
        completion: .courses)
    var source: String?

    @Option(
        name: [.customShort("o"), .customLong("output")],
        help: "The file or folder to write to. Defaults to NAME.labs.",
        completion: .file())
    var output: String?

    @Option(help: "The pack's name. Adding a pack replaces the one with the same name. Defaults to the course's name.")
    var name: String?

    @OptionGroup var labs: LabsOptions

    @OptionGroup var data: DataFolder

    func validate() throws {
        if output == "" { throw ValidationError("--output must not be empty.") }
    }

    func run() throws {
        let library = try labs.searchPath(data)
        let draft = try PackDraft(source, name: name, in: library)
        Lint.printScope(source.map { [$0] } ?? [], in: library)
        try Lint.print(draft.diagnostics)
        guard let pack = draft.pack else {
            throw Problem("No pack was written. Fix the errors first.", kind: .failedCheck)
        }
        let path = path(for: pack)
        let bytes = try pack.archive()
        try Self.write(bytes, to: path)
        var lines = [
            "Wrote \(path) (\(PackText.size(bytes.count))): the pack \(pack.name), with \(PackText.contents(pack))."
        ]
        lines += pack.files.keys.sorted().map { "  " + $0 }
        if !draft.bundledLabs.isEmpty {
            lines.append(
                "It refers to the bundled \(inflected("lab", for: draft.bundledLabs.count)) \(listed(draft.bundledLabs))."
            )
        }
        if !pack.requires.isEmpty {
            lines.append(
                "It needs the \(inflected("pack", for: pack.requires.count)) \(listed(pack.requires)) to be installed first."
            )
        }
        lines.append("It contains the solutions. Install it with: shardlab add \(RunCall.quoted(path))")
        for line in lines { try Console.print(TerminalText.cleanLine(line)) }
    }

    private func path(for pack: Pack) -> String {
        let file = "\(pack.name).\(Pack.fileExtension)"
        guard let output else { return file }
        if output.hasSuffix("/") { return output + file }
        return FileFacts(output)?.kind == .folder ? "\(output)/\(file)" : output
    }

    private static func write(_ bytes: [UInt8], to path: String) throws {
        let file = URL(filePath: path).resolvingSymlinksInPath()
        let kind = FileFacts(path)?.kind
        if kind == .file, let head = try? FileHandle(forReadingFrom: file).read(upToCount: Archive.headBytes),
            !Archive.isArchive(Array(head))
        {
            throw Problem("\(path) already exists and is not a pack. Choose another file with -o.")
        }
        do {
            if kind == .other { return try FileHandle(forWritingTo: URL(filePath: path)).write(contentsOf: bytes) }
            try FileManager.default.createDirectory(
                at: file.deletingLastPathComponent(), withIntermediateDirectories: true)
            try Data(bytes).write(to: file, options: .atomic)
        } catch {
            throw AuthoringError.cannotWrite(path)
        }
    }
}
