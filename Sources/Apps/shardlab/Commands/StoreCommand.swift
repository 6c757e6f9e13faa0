import ArgumentParser
import Foundation
import LabLibrary
import LabTerminal
import Storage
import SystemIO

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
            environment variable. The copy is a consistent snapshot, so servers can keep running. Installed packs and \
            terminal history are files in a data folder, and are not copied. Exits with 2 unless the copy is complete.
            """)

    @Argument(help: "The store to read. It is not changed.", completion: .directory)
    var from: String

    @Argument(help: "A folder without a progress file, or an empty database.", completion: .directory)
    var to: String

    @Flag(help: "Print a JSON object.")
    var json = false

    func run() throws {
        let source: StoreLocation = try StoreArgument.copyLocation(from, role: "The source")
        let destination: StoreLocation = try StoreArgument.copyLocation(to, role: "The destination")
        let copy = try StoreCopy.run(from: source, to: destination)
        try json ? Console.printJSON(copy) : Console.printClean([copy.summary])
        guard case .folder(let folder) = source else { return }
        let packs = InstalledPacks(dataFolder: URL(filePath: folder, directoryHint: .isDirectory))
        guard case let names = packs.entries().map(\.name), !names.isEmpty else { return }
        Console.warn(
            "The packs that are installed in \(folder) were not copied: \(InstalledPacks.abridged(names)). "
                + "Install them with shardlab add wherever the copy is used.")
    }
}
