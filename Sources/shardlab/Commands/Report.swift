import ArgumentParser
import Evidence
import Grading
import LabEngine
import LabFormat
import LabLibrary
import LabViews
import Progress
import SystemIO
import Wording

/// Writes an evidence page of a learner's work, with the measured series beside it.
struct Report: ParsableCommand {
    static let configuration = CommandConfiguration(
        abstract: "Write the evidence of your work on a lab: one page, and the measured series beside it.",
        discussion: """
            The page opens from disk without a server, and prints. It shows your best attempt that counts; where none \
            counts, one of practice, and the page says so. Given a submission, it shows that work on any machine, and \
            whether verify accepts it.
            """)

    @Argument(help: "topic/name of the lab, or a file that shardlab submit wrote.", completion: .labs)
    var lab: String

    @Option(
        name: [.customShort("o"), .customLong("output")],
        help: "The folder to write into; by default one here that is named after the learner and the lab.")
    var output: String?

    @OptionGroup var learner: LearnerOption

    @Option(help: "The course that the lab was played in.")
    var course = ""

    @Option(help: "Grade a submission by the labs in this folder, as verify does.")
    var labs: String?

    @Flag(help: "Print a JSON object that says what was written.")
    var json = false

    @OptionGroup var data: DataFolder

    func run() throws {
        // A folder that cannot be written into is refused before the work is replayed.
        let named = try output.map { path throws in try ReportFolder(path) }
        let shown = SubmittedWork.isFile(lab) ? try submitted() : try stored()
        let path = output ?? ReportFolder.name(learner: shown.report.learner, lab: shown.session.plan.lab.id)
        try (named ?? ReportFolder(path)).write(page: ReportPage.document(shown.report), series: shown.series.file)
        let session = shown.session
        let written = WrittenReport(
            folder: path, files: ReportFolder.names, learner: shown.report.learner, lab: session.plan.lab.id,
            points: session.points, of: session.plan.points, passed: session.passedSteps,
            steps: session.plan.steps.count, digest: shown.digest,
            accepted: shown.report.verification.map { $0.refusal == nil }, reason: shown.report.verification?.refusal)
        try Console.print(json ? try JSONText.pretty(written) : TerminalText.cleanLine(written.line))
    }

    private struct Shown {
        let session: Session
        let series: SeriesCollector
        let digest: String?
        var report: EvidenceReport

        init(_ session: Session, _ evidence: EvidenceCollector, edition: String, digest: String?) {
            self.session = session
            self.digest = digest
            series = SeriesCollector(session: session)
            report = EvidenceBuilder(
                session: session, evidence: evidence, series: series, edition: edition, digest: digest
            ).report()
        }
    }

    private func submitted() throws -> Shown {
        guard learner.name == nil, course.isEmpty else {
            throw Problem("\(lab) says whose work it is. Leave --learner and --course out.")
        }
        let work = try SubmittedWork(file: lab, labs: labs, library: .current)
        var shown = Shown(
            work.session, work.evidence, edition: work.edition, digest: work.submission.seal.digest)
        shown.report.learner = work.submission.learner
        if let name = work.submission.recordedAs { shown.report.facts.insert(.init("Recorded as", name), at: 0) }
        let verification = work.verified.verification
        shown.report.verification = .init(refusal: verification.accepted ? nil : verification.reason ?? "")
        if let input = work.stoppedAt {
            shown.report.caveat = "Input \(input) cannot be repeated. This page shows the work before it."
        }
        return shown
    }

    private func stored() throws -> Shown {
        guard labs == nil else { throw Problem("--labs is for submissions. Leave it out.") }
        let store = try data.storeToRead()
        let learner = try learner.stored(in: store)
        let submitted = SubmittedAttempt(library: .current, store: store, learner: learner, course: course)
        let attempt = try submitted.best(lab, orPractice: true)
        var evidence = EvidenceCollector()
        let replayed = try submitted.replayed(attempt) { evidence.observe($0, $1) }
        let session = replayed.session
        // Work without a name is handed in under one, which changes the file.
        let text = learner == SessionIdentity.unnamed ? nil : try Submission.text(of: session, edition: replayed.texts)
        let edition = LabEdition(lab: session.plan.lab, enhancements: [])
        let known = try GradingEditions(folder: nil, library: .current).editions(attempt.header).first {
            $0.logic == edition.logic
        }
        var shown = Shown(
            session, evidence,
            edition: "\(known?.source ?? "the learner's copy of \(attempt.header.lab)"), edition \(edition.name)",
            digest: try text.map { try Submission(text: $0).seal.digest })
        if replayed.isOtherEdition, shown.report.caveat == nil {
            shown.report.caveat =
                "This is work on another edition of the lab than the present one, where it leads to other results."
        }
        return shown
    }
}

/// What was written, as text or JSON.
private struct WrittenReport: Encodable {
    var folder: String
    var files: [String]
    var learner: String
    var lab: String
    var points: Int
    var of: Int
    var passed: Int
    var steps: Int
    var digest: String?
    /// Whether `verify` accepts the submission, and why not.
    var accepted: Bool?
    var reason: String?

    var line: String {
        "\(folder): \(files.joined(separator: ", ")). \(lab), \(points) of \(counted(of, "point")), \(passed) of \(steps) steps passed."
            + (reason.map { " verify refuses it: \($0)" } ?? "")
    }
}
