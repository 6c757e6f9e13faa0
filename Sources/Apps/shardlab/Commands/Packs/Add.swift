import ArgumentParser
import Authoring
import LabLibrary
import LabTerminal
import Storage
import SystemIO
import Wording

struct Add: ParsableCommand {
    static let configuration = CommandConfiguration(
        abstract: "Install or update a pack of labs.",
        discussion: """
            A pack is a file of labs from an author. It is checked first, and nothing changes if it has errors. It \
            replaces an installed pack with the same name; your work is kept. Packs in your data folder are available \
            to every command, and those that you add with --data-dir only with that option.
            """)

    @Argument(
        help: "A file from shardlab pack, or a zip file of a labs folder.",
        completion: .file(extensions: [Pack.fileExtension, "zip"]))
    var file: String

    @OptionGroup var labs: LabsOptions

    @OptionGroup var data: PackFolder

    func run() throws {
        let pack = try Pack(path: file)
        let library = try labs.searchPath(data)
        let errors = try pack.errors(in: library)
        guard errors.isEmpty else {
            try ReportFormat.text.print(errors)
            throw PlainError(
                "\(file) was not added, because it has \(counted(errors.count, "error")). "
                    + "It may need a newer shardlab; otherwise, tell its author.", kind: .failedCheck)
        }
        let change = try library.packStores[0].install(pack)
        try Console.printClean(PackText.installed(change, of: pack) + PackText.start(pack, dataOptions: data.arguments))
        for warning in PackText.hiddenIDs(of: pack, in: library) { Console.warn(warning) }
    }
}
