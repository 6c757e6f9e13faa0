import ArgumentParser
import Authoring
import Classroom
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

    @Flag(help: "Add it even if that removes a lab that a class has assigned.")
    var yes = false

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
        if !yes { try confirmDropping(library.packStores[0].change(for: pack).removed, of: pack) }
        let change = try library.packStores[0].install(pack)
        try Console.printClean(PackText.installed(change, of: pack) + PackText.start(pack, dataOptions: data.arguments))
        for warning in PackText.hiddenIDs(of: pack, in: try labs.searchPath(data)) { Console.warn(warning) }
    }

    /// Throws if a running class has assigned one of the labs, unless the user agrees at a terminal.
    private func confirmDropping(_ labs: [String], of pack: Pack) throws {
        guard !labs.isEmpty else { return }
        let classes = ClassStore(try data.storeToRead())
        let schedules = try classes.classes().filter { $0.ended == nil }.map { try classes.schedule(of: $0) }
        let assigned = labs.filter { lab in schedules.contains { $0.contains(lab) } }
        guard !assigned.isEmpty else { return }
        let warning = """
            \(file) replaces the pack \(pack.name), but does not have the assigned \
            \(inflected("lab", for: assigned.count)) \(InstalledPacks.abridged(assigned)). Learners would lose access.
            """
        guard TerminalFacts.now().isInputTerminal else {
            throw PlainError("\(warning) Pack it with another --name, or confirm with --yes.")
        }
        try ConfirmationOption.ask(warning)
    }
}
