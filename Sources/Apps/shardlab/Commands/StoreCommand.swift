import ArgumentParser
import LabLibrary
import LabTerminal
import Storage
import SystemIO
import Wording

struct StoreCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "store", abstract: "Back up or move the stored classes and work.",
        subcommands: [CopyStore.self])
}

struct CopyStore: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "copy", abstract: "Copy all people, classes and work to a new data folder or an empty database.",
        discussion: """
            Each side is a data folder, a URL such as postgres://user@host/database, or env:NAME for the URL in an \
            environment variable. The copy is a consistent snapshot, so servers can keep running. It includes the installed \
            packs with their earlier editions, but no terminal history. Exits with 2 unless the copy is complete.
            """)

    @Argument(help: "The store to read. It is not changed.", completion: .directory)
    var from: String

    @Argument(help: "A folder without a progress file, or an empty database.", completion: .directory)
    var to: String

    @Option(
        help: ArgumentHelp(
            "If one side is a database: the data folder that has its packs. Defaults to your own.", valueName: "folder"),
        completion: .directory)
    var dataDir: String?

    @Flag(help: "Print a JSON object.")
    var json = false

    func run() throws {
        let source: StoreLocation = try StoreArgument.copyLocation(from, role: "The source")
        let destination: StoreLocation = try StoreArgument.copyLocation(to, role: "The destination")
        if dataDir != nil, case .folder = source, case .folder = destination {
            throw ValidationError("--data-dir applies only if one side is a database.")
        }
        let copy = try StoreCopy.run(from: source, to: destination)
        let target = packs(of: destination)[0]
        let names = Set(try packs(of: source).flatMap { try target.addEditions(from: $0) }).sorted()
        if json { return try Console.printJSON(copy) }
        let packLine = "Copied the \(inflected("pack", for: names.count)) \(InstalledPacks.abridged(names))."
        try Console.printClean([copy.summary] + (names.isEmpty ? [] : [packLine]))
    }

    /// The packs that commands use with this store, those of its own data folder first.
    private func packs(of location: StoreLocation) -> [InstalledPacks] {
        guard case .folder(let folder) = location else { return InstalledPacks.searched(dataPath: dataDir) }
        return InstalledPacks.searched(dataPath: folder)
    }
}
