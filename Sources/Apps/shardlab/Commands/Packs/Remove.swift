import ArgumentParser
import LabLibrary
import LabTerminal
import SystemIO

struct Remove: ParsableCommand {
    static let configuration = CommandConfiguration(
        abstract: "Remove an installed pack of labs.",
        discussion: "Work on its labs is kept, and continues if you add the pack again.")

    @Argument(help: "The pack's name, as shardlab list --packs shows it.", completion: .packs)
    var pack: String

    @OptionGroup var confirmation: ConfirmationOption

    @OptionGroup var data: PackFolder

    func run() throws {
        let stores = InstalledPacks.searched(dataPath: data.path)
        let installed = stores.map { $0.entries().map(\.name) }
        if !installed[0].contains(pack), installed.last?.contains(pack) == true {
            throw PlainError("The pack \(pack) is installed in your own data folder. Omit --data-dir to remove it.")
        }
        if installed[0].contains(pack) {
            try confirmation.require("Remove the pack \(pack) with all its earlier editions?")
        }
        try stores[0].remove(pack)
        try Console.printClean(["Removed the pack \(pack). Work on its labs is kept."])
        for other in stores[0].entries() where other.requires.contains(pack) {
            Console.warn("The pack \(other.name) needs \(pack), so parts of it are now missing.")
        }
    }
}
