import ArgumentParser
import Authoring
import LabLibrary
import SystemIO

struct New: ParsableCommand {
    static let configuration = CommandConfiguration(
        abstract: "Create a lab from a template that passes lint and test.",
        discussion: "The file is created in the nearest labs folder, or in a new one in the current directory.")

    @Argument(help: "The lab's id, topic/name, in lowercase letters, digits and hyphens.")
    var lab: String

    func run() throws {
        let path = try LabTemplate.create(lab, in: LabSearchPath().own?.diskPath ?? "labs")
        let next = ["preview \(lab)", "lint \(path)", "run \(lab)", "test \(lab) --seeds 5"].map { "  shardlab \($0)" }
        try Console.print((["Created \(path). Edit it, then run:"] + next).joined(separator: "\n"))
    }
}
