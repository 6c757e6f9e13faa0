import ArgumentParser
import Classroom
import Grading
import LabEngine
import LabFormat
import LabLibrary
import LabTerminal
import Storage
import SystemIO
import Wording

/// Writes a learner's work into submissions.
struct Submit: ParsableCommand {
    static let configuration = CommandConfiguration(
        abstract: "Write your work on a lab to a submission file.",
        discussion: """
            The file holds your best attempt, whether you worked in the browser or in the terminal, and any attempt \
            that had more points at an earlier time. With --course and no lab, a file is written for each lab of the \
            course that you have started. With --all, files are written for every learner in the store.
            """)

    @Argument(help: "The lab, as topic/name.", completion: .labs)
    var lab: String?

    @Option(
        name: .shortAndLong,
        help: ArgumentHelp(
            "The file or folder to write to. Defaults to a file named after you and the lab.", valueName: "path"))
    var output: String?

    @OptionGroup var learner: LearnerOption

    @Option(help: "Use only attempts that count for this course.", completion: .courses)
    var course = ""

    @Option(help: "Use only attempts in this mode.")
    var mode: Mode?

    @Flag(help: "Claim the work that was recorded without a name as yours. Only one learner can claim it.")
    var claim = false

    @Flag(help: "Overwrite an existing file, even if it is not a submission or has more points.")
    var force = false

    @Flag(help: "Write a file for every learner and lab in the store.")
    var all = false

    @OptionGroup var labs: LabsOptions

    @OptionGroup var data: DataFolder

    func validate() throws {
        if all, learner.name != nil || claim {
            throw ValidationError("--all cannot be used with --learner or --claim.")
        }
    }

    func run() throws {
        let store = try claim ? data.storeToChange() : data.storeToRead()
        if all { return try submitAll(in: store) }
        let name = try learner.choice.submitter(in: store)
        let work = try LearnerWork(
            of: name, store: store, library: labs.searchPath(data).withUploads(in: store), course: course, mode: mode,
            unnamed: claim ? .claim(clock: WallTime.now()) : .ifAlone)
        let target = SubmissionTarget(output: output, isForCourse: lab == nil)
        for lab in try lab.map({ [$0] }) ?? work.courseLabs() {
            let submission = try PreparedSubmission(work.attempts(on: lab), of: work, for: .storeOwner)
            try print(target.write(submission, force: force), of: submission)
        }
        if work.learner == SessionIdentity.unnamed {
            Console.warn("This submission has no name, so it gets no row in a gradebook. Add --learner 'First Last'.")
        }
    }

    /// Continues after a submission that cannot be written.
    private func submitAll(in store: DataStore) throws {
        let target = SubmissionTarget(output: output, isForCourse: true)
        if case .file(let path) = target { throw PlainError("\(path) is a file. With --all, pass a folder to -o.") }
        let everyone = try EveryonesWork.find(
            in: store, library: labs.searchPath(data).withUploads(in: store), lab: lab, course: course, mode: mode)
        guard !everyone.isEmpty else {
            let choice = lab == nil && course.isEmpty && mode == nil ? "" : " that matches these options"
            let location: StoreLocation = try data.location()
            var advice = "Use --data-dir to choose another folder."
            if case .postgres = location { advice = "Use --store to choose another database." }
            throw PlainError("There is no graded work\(choice) in \(location). \(advice)")
        }
        var (count, failures) = (0, 0)
        for (work, labs) in everyone {
            for lab in labs {
                do {
                    let submission = try PreparedSubmission(work.attempts(on: lab), of: work, for: .otherLearner)
                    let written = try target.write(submission, force: force)
                    count += 1
                    // A closed pipe must not stop the remaining submissions from being written.
                    try? print(written, of: submission)
                } catch {
                    failures += 1
                    Console.printCleanError("\(work.learner), \(lab): \(error)")
                }
            }
        }
        guard failures == 0 else {
            throw PlainError("\(failures) of \(counted(count + failures, "submission")) could not be written.")
        }
        try Console.print("Wrote \(counted(count, "submission")) for \(counted(everyone.count, "learner")).")
    }

    private func print(_ written: SubmissionTarget.Written, of submission: PreparedSubmission) throws {
        let remarks =
            [written.remark].compactMap(\.self) + submission.remarks(dataOptions: data.arguments, labsPath: labs.path)
        try Console.printClean(["\(written.path): \(submission.summary)"] + remarks)
    }
}
