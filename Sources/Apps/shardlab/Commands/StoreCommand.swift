import ArgumentParser
import Foundation
import LabLibrary
import LabViews
import Storage
import SystemIO
import Wording

struct StoreCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "store", abstract: "Back up a store, or move it between SQLite and PostgreSQL.",
        subcommands: [CopyStore.self])
}

struct CopyStore: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "copy", abstract: "Copy all people, classes and work to a new data folder or an empty database.",
        discussion: """
            Each side is a data folder, a URL such as postgres://user@host/database, or env:NAME for the URL in an \
            environment variable. The copy is a consistent snapshot, so servers can keep running. Installed packs and \
            terminal history are files in a data folder, and are not copied.
            """)

    @Argument(help: "The store to read. It is not changed.", completion: .directory)
    var from: String

    @Argument(help: "A folder without a progress file, or an empty database.", completion: .directory)
    var to: String

    @Flag(help: "Print a JSON object.")
    var json = false

    func run() throws {
        let source: StoreLocation = try Self.location(from, role: "The source")
        let destination: StoreLocation = try Self.location(to, role: "The destination")
        let copy = try Problem.wrapping { () throws(ProgressError) in try StoreCopy.run(from: source, to: destination) }
        try Console.print(json ? try JSONText.pretty(copy) : TerminalText.cleanLine(Self.summary(of: copy)))
        guard case .folder(let folder) = source else { return }
        let packs = InstalledPacks(dataFolder: URL(filePath: folder, directoryHint: .isDirectory))
        guard case let names = packs.entries().map(\.name), !names.isEmpty else { return }
        PackText.warn(
            "The packs that are installed in \(folder) were not copied: \(InstalledPacks.abridged(names)). Install them with shardlab add wherever the copy is used."
        )
    }

    private static func location(_ text: String, role: String) throws(Problem) -> StoreLocation {
        let location: StoreLocation = try StoreArgument.location(text, option: role)
        guard case .folder = location else { return location }
        if (text as NSString).lastPathComponent == ProgressStore.fileName {
            let folder: String = (text as NSString).deletingLastPathComponent
            return .folder(folder.isEmpty ? "." : folder)
        }
        // A URL with a typo must not become a folder.
        let isLikeURL: Bool = FileFacts(text) == nil && (text.contains(":/") || text.drop { $0 != ":" }.contains("@"))
        guard !text.isEmpty, !isLikeURL else {
            throw Problem("\(role) must be a folder, or a URL such as \(StoreArgument.example).")
        }
        return location
    }

    private static func summary(of copy: StoreCopy) -> String {
        let count: (String) -> Int = { copy.tables[$0] ?? 0 }
        let contents: [String] = [
            counted(count("learner"), "person", plural: "people"), counted(count("class"), "class", plural: "classes"),
            counted(count("attempt"), "attempt"),
        ]
        return "Copied \(listed(contents)) (\(counted(copy.rows, "row"))) from \(copy.from) to \(copy.to)."
    }
}
