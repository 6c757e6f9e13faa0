import ArgumentParser
import Authoring
import LabLibrary
import SystemIO

struct New: ParsableCommand {
    static let configuration = CommandConfiguration(
        abstract: "Create a lab or a course from a template that passes lint and test.",
        discussion: "The file is created in the nearest labs folder, or in a new one in the current directory.")

    @Argument(help: "topic/name for a lab, or courses/name for a course, in lowercase letters, digits and hyphens.")
    var lab: String

    @OptionGroup var labs: LabsOptions

    func run() throws {
        let folder = try folder()
        let others = LabSearchPath(own: nil, packStores: DataFolder.packStores(nil))
        let path = try LabTemplate.create(lab, in: folder)
        let course = String(lab.trimmingPrefix(LabsFolder.courses + "/"))
        let calls =
            course == lab
            ? ["preview \(lab)", "lint \(RunCall.quoted(path))", "run \(lab)", "test \(lab) --seeds 5"]
            : ["lint \(RunCall.quoted(path))", "show \(course)", "run --course \(course)", "pack \(course)"]
        let option = labs.path.map { " --labs " + RunCall.quoted($0) } ?? ""
        let next = calls.map { "  shardlab \($0)\(option)" }
        try Console.print((["Created \(path). Edit it, then run:"] + next).joined(separator: "\n"))
        if let (hidden, _) = others.file(named: lab) {
            PackText.warn(
                "It hides " + (hidden.origin.pack.map { "\(lab) of the pack \($0)." } ?? "the bundled \(lab)."))
        }
    }

    /// Unlike other commands, this one accepts a folder that is empty or does not exist yet.
    private func folder() throws -> String {
        guard let named = labs.path ?? LabsOptions.environmentPath else {
            return try labs.searchPath().own?.diskPath ?? "labs"
        }
        guard FileFacts(named)?.kind != .file else {
            throw Problem("\(named) is a file, so nothing can be created in it. Pass a folder to --labs.")
        }
        let root = String(named.dropLast(named.hasSuffix("/") ? 1 : 0))
        let isProject = FileFacts(root + "/labs")?.kind == .folder
        return isProject ? root + "/labs" : root
    }
}
