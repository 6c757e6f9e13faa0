import ArgumentParser
import Classroom
import Grading
import LabLibrary
import LabTerminal
import StaticPages
import Storage
import SystemIO

/// Writes an evidence page of a learner's work, with the measured series beside it.
struct Report: ParsableCommand {
    static let configuration = CommandConfiguration(
        abstract: "Write an evidence page of your work on a lab.",
        discussion: """
            The page opens without a server and can be printed. The measured series are written beside it. It shows \
            your best graded attempt, or a practice attempt if there is none. Given a submission file, it shows that \
            work and whether verify accepts it.
            """)

    @Argument(help: "The lab, as topic/name, or a submission file.", completion: .labs)
    var lab: String

    @Option(
        name: .shortAndLong,
        help: ArgumentHelp(
            "The folder to write to. Defaults to a folder named after the learner and the lab.", valueName: "folder"))
    var output: String?

    @OptionGroup var learner: LearnerOption

    @Option(help: "Use only attempts that count for this course.")
    var course = ""

    @Option(
        help: ArgumentHelp(
            "Your labs: a folder or a pack file. A submission is graded only against them, as in verify.",
            valueName: "path"), completion: .file())
    var labs: String?

    @Flag(help: "Print a JSON object that describes the page.")
    var json = false

    @OptionGroup var data: DataFolder

    func run() throws {
        // An unusable folder is refused before the work is replayed.
        let folder = try output.map { try ReportFolder($0) }
        let isFile = lab.hasSuffix(".submission") || FileFacts(lab)?.kind == .file && !lab.hasSuffix(".md")
        let evidence = isFile ? try submitted() : try stored()
        let written = try (folder ?? ReportFolder(for: evidence)).write(evidence)
        try json ? Console.printJSON(written) : Console.printClean([written.line])
    }

    private func submitted() throws -> WorkEvidence {
        guard learner.name == nil, course.isEmpty else {
            throw PlainError("--learner and --course cannot be used with a submission file.")
        }
        let library = try LabSearchPath(labs: labs, dataPath: data.path)
        return try WorkEvidence(
            file: lab, editions: GradingEditions(folder: labs, library: library),
            grader: .workers(WorkerCommand(labs: labs, library: library)),
            beforeUntrustedReplay: ResourceLimits.applyForNextFile)
    }

    private func stored() throws -> WorkEvidence {
        let store = try data.storeToRead()
        let library = try LabSearchPath(labs: labs, dataPath: data.path).withUploads(in: store)
        let work = try LearnerWork(of: learner.choice.stored(in: store), store: store, library: library, course: course)
        return try WorkEvidence(lab: lab, of: work, editions: GradingEditions(library: library))
    }
}
