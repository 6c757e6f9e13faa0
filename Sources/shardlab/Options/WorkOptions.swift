import ArgumentParser
import Foundation
import Grading
import LabLibrary
import LabTerminal
import Synchronization
import SystemIO

/// The arguments with which `verify` and `class` find the work of a class.
struct WorkOptions: ParsableArguments {
    @Argument(help: "Submissions, folders and archives, or a data folder.", completion: .file())
    var files: [String]

    @Option(
        name: .customLong("class"),
        help: ArgumentHelp("The class to read, if the data folder has several.", valueName: "name"))
    var className: String?

    @Option(help: "Grade against the labs in this folder.")
    var labs: String?

    var paths: String { files.joined(separator: ", ") }

    func editions() throws -> GradingEditions { try GradingEditions(folder: labs, library: .current) }

    func source() throws -> any WorkSource {
        // A wrong folder of labs is reported once, and not by every worker.
        _ = try editions()
        let folder = labs.map { LabsFolder(root: URL(filePath: $0, directoryHint: .isDirectory)) }
        return try WorkSources.open(files, className: className, library: folder.map(LabSearchPath.init) ?? .current)
    }

    /// Replays in worker processes, and shows the progress if standard error is a terminal.
    func verify(_ source: any WorkSource, deadlines: Deadlines = Deadlines(), lab: String? = nil) -> VerifiedBatch {
        let done = Mutex(0)
        let text = { @Sendable in "\(done.withLock { $0 }) of \(source.count) files verified" }
        return ProgressLine.during(text, isShown: TerminalFacts.canRedrawErrors) {
            source.verify(with: .workers(WorkerCommand(labs: labs)), deadlines: deadlines, lab: lab) { count in
                done.withLock { $0 = max($0, count) }
            }
        }
    }
}
