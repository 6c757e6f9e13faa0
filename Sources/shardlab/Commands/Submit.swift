import ArgumentParser
import Foundation
import LabEngine
import LabFormat
import LabLibrary
import LabTerminal
import LabViews
import Progress
import SystemIO
import Wording

/// Writes a learner's work into submissions.
struct Submit: ParsableCommand {
    static let configuration = CommandConfiguration(
        abstract: "Write your work on a lab into a file to hand in.",
        discussion: """
            The best attempt is taken; it is replayed first, so that what you hand in is what verify will see. With \
            --course and no lab, all labs of the course that you have begun are written, a file each.
            """)

    @Argument(help: "topic/name of the lab.", completion: .labs)
    var lab: String?

    @Option(
        name: [.customShort("o"), .customLong("output")],
        help: "The file to write, or a folder; by default a file here that is named after you and the lab.")
    var output: String?

    @OptionGroup var learner: LearnerOption

    @Option(help: "The course that the lab was played in.")
    var course = ""

    @Option(help: "Take an attempt in this mode; by default the best one.")
    var mode: Mode?

    @Flag(help: "Replace a file that is no submission.")
    var force = false

    @OptionGroup var data: DataFolder

    func run() throws {
        let store = try data.storeToRead()
        let name = try name(in: store)
        for lab in try labs(of: name, store) { try submit(lab, of: name, store) }
    }

    /// The name that the work is handed in under.
    private func name(in store: ProgressStore) throws -> String {
        let stored = try learner.stored(in: store)
        guard stored == SessionIdentity.unnamed else { return stored }
        let facts = TerminalFacts.now()
        if facts.isInputTerminal, facts.isOutputTerminal,
            let name = try LearnerOption.ask("What is your name? It is written into the file. "),
            name != SessionIdentity.unnamed
        {
            return name
        }
        throw Problem("Whose work is it? Add your name: --learner 'First Last'.")
    }

    /// The lab that the call names, or those of the course that are begun.
    private func labs(of name: String, _ store: ProgressStore) throws -> [String] {
        if let lab { return [lab] }
        guard let played = try LabSearchPath.current.course(played: course) else {
            throw Problem(
                course.isEmpty
                    ? "Name a lab, or a course with --course." : "There is no course \"\(course)\". Name the lab.")
        }
        let begun = try Problem.wrapping { () throws(ProgressError) in
            try store.summaries(learner: name) + store.summaries(learner: SessionIdentity.unnamed)
        }.filter { $0.attempt.header.course == course && !$0.attempt.header.practice }.map(\.attempt.header.lab)
        let labs = played.labs.map(\.lab.name).filter(begun.contains)
        guard !labs.isEmpty else {
            throw Problem(
                "\(name) has not begun the course \(course). Begin with: \(RunCall(learner: name, course: course).text)"
            )
        }
        return labs
    }

    private func submit(_ lab: String, of name: String, _ store: ProgressStore) throws {
        let (attempt, submitted) = try attempt(on: lab, of: name, store)
        let replayed = try submitted.replayed(attempt)
        let session = replayed.session
        let isUnnamed = attempt.header.learner != name
        let text = try Submission.text(of: session, edition: replayed.texts, name: isUnnamed ? name : nil)
        let file = file(for: session.plan.lab.id, of: name)
        try write(text, to: file)
        try Console.print(
            TerminalText.cleanLine(
                "\(file): \(session.plan.lab.id), \(session.points) of \(counted(session.plan.points, "point")), "
                    + "\(session.passedSteps) of \(session.plan.steps.count) steps passed."))
        for remark in remarks(replayed, attempt.header, isUnnamed: isUnnamed) {
            try Console.print(TerminalText.cleanLine(remark))
        }
    }

    /// The learner's best attempt, or one that was recorded without a name.
    private func attempt(
        on lab: String, of name: String, _ store: ProgressStore
    ) throws -> (SavedAttempt, SubmittedAttempt) {
        let own = SubmittedAttempt(library: .current, store: store, learner: name, course: course, mode: mode)
        do {
            return (try own.best(lab), own)
        } catch {
            let unnamed = SubmittedAttempt(
                library: .current, store: store, learner: SessionIdentity.unnamed, course: course, mode: mode)
            guard let attempt = try? unnamed.best(lab) else { throw error }
            return (attempt, unnamed)
        }
    }

    private func remarks(
        _ replayed: SubmittedAttempt.Replayed, _ header: JournalHeader, isUnnamed: Bool
    ) -> [String] {
        let session = replayed.session
        var remarks: [String] = []
        if isUnnamed { remarks.append("This work was recorded without a name, and the file says so.") }
        if session.isDoneUnchecked {
            let call = RunCall(
                lab: header.lab, learner: header.learner, course: header.course, mode: session.plan.mode,
                dataPath: data.path)
            remarks.append(
                "Step \(session.stepNumber) is done but not checked, so it does not count. Type :check in it, then submit again: \(call.text)"
            )
        }
        if let kept = session.unreplayedSteps.first {
            remarks.append(
                "Some rules of the sandbox have changed: \(kept). verify accepts it only with \(Release.name(withBehaviour: kept.behaviour)). \(Release.versionHint)"
            )
        }
        if replayed.isOtherEdition {
            remarks.append(
                "This is work on another edition of \(header.lab) than the one here, where it leads to other results. verify accepts it only with that edition, named with --labs."
            )
        }
        return remarks
    }

    private func file(for lab: String, of name: String) -> String {
        let plain = OutputFile.name(of: [name, lab]) + ".submission"
        guard let output else { return plain }
        var isFolder: ObjCBool = false
        let exists = FileManager.default.fileExists(atPath: output, isDirectory: &isFolder)
        let namesFolder = exists ? isFolder.boolValue : self.lab == nil || output.hasSuffix("/")
        return namesFolder ? (output.hasSuffix("/") ? output : output + "/") + plain : output
    }

    /// Replaces only an older submission, unless `--force` is given.
    private func write(_ text: String, to file: String) throws {
        let attributes = try? FileManager.default.attributesOfItem(atPath: file)
        if !force, attributes?[.type] as? FileAttributeType == .typeRegular, attributes?[.size] as? Int != 0,
            !Submission.isSubmission(FileManager.default.contents(atPath: file) ?? Data())
        {
            throw Problem(
                "\(file) exists and is no submission. Choose another file with -o, or replace it with --force.")
        }
        if let output, output != file {
            try? FileManager.default.createDirectory(atPath: output, withIntermediateDirectories: true)
        }
        do {
            try OutputFile.write(text, to: file)
        } catch {
            throw Problem("\(file) cannot be written. Choose another file with -o.")
        }
    }
}
