import ArgumentParser
import Authoring
import LabFormat
import LabLibrary
import LabViews
import SystemIO
import Wording

struct Add: ParsableCommand {
    static let configuration = CommandConfiguration(
        abstract: "Install a pack of labs, or update one.",
        discussion: """
            The pack is checked first, and nothing changes if it has errors. It replaces an installed pack with the \
            same name; your work is kept. Packs in your data folder are available to every command, and those that \
            you add with --data-dir only with that option.
            """)

    @Argument(
        help: "A file from shardlab pack, or a zip file of a labs folder.",
        completion: .file(extensions: [Pack.fileExtension, "zip"]))
    var file: String

    @OptionGroup var labs: LabsOptions

    @OptionGroup var data: DataFolder

    func run() throws {
        let pack = try Pack(path: file)
        let library = try labs.searchPath(data)
        try check(pack, in: library)
        let change = try library.packStores[0].install(pack)
        for line in report(change, of: pack) + start(pack) { try Console.print(TerminalText.cleanLine(line)) }
        warnOfHiddenIDs(of: pack, in: library)
    }

    private func check(_ pack: Pack, in library: LabSearchPath) throws {
        let missing = pack.requires.filter { name in !library.folders.contains { $0.origin == .pack(name) } }
        guard missing.isEmpty else {
            let names = "\(inflected("pack", for: missing.count)) \(InstalledPacks.abridged(missing))"
            throw Problem(
                "The pack \(pack.name) needs the \(names). Add \(inflected("it", for: missing.count, plural: "them")) first."
            )
        }
        let errors = try LintPaths.diagnostics(of: pack.folder, in: library.forChecking(pack)).filter {
            $0.severity == .error
        }
        guard errors.isEmpty else {
            try Lint.print(errors)
            throw Problem(
                "\(file) was not added, because it has \(counted(errors.count, "error")). It may need a newer shardlab; otherwise, tell its author.",
                kind: .failedCheck)
        }
    }

    private func report(_ change: PackChange, of pack: Pack) -> [String] {
        if change.isUnchanged { return ["The pack \(pack.name) is already up to date."] }
        if change.isNew {
            return ["Added the pack \(pack.name), with \(PackText.contents(pack))."] + change.added.map { "  " + $0 }
        }
        let groups: [(String, [String])] = [
            ("added  ", change.added), ("changed", change.updated + change.otherFiles), ("removed", change.removed),
        ]
        return ["Updated the pack \(pack.name)."] + groups.flatMap { word, ids in ids.map { "  \(word)  \($0)" } }
    }

    private func start(_ pack: Pack) -> [String] {
        let course = pack.folder.coursesInOrder().first?.id
        let run = RunCall(
            lab: course == nil ? pack.folder.ids().first : nil, course: course ?? "", dataOptions: data.arguments)
        let serve = ["shardlab", "serve"] + data.arguments.map(RunCall.quoted)
        return ["Start with: \(run.text)", "Or in a browser: \(serve.joined(separator: " "))"]
    }

    private func warnOfHiddenIDs(of pack: Pack, in library: LabSearchPath) {
        let ids = pack.folder.allIDs()
        for other in library.folders where other.origin != pack.folder.origin {
            let taken = Set(other.allIDs())
            let shared = ids.filter(taken.contains)
            guard !shared.isEmpty else { continue }
            let names = InstalledPacks.abridged(shared)
            switch other.origin {
            case .own:
                PackText.warn("Your own labs (\(DisplayPath.relative(other.location))) hide \(names) of this pack.")
            case .pack(let name): PackText.warn("This pack hides \(names) of the pack \(name).")
            case .bundled: PackText.warn("This pack hides the bundled \(names).")
            }
        }
    }
}
