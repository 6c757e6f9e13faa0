import ArgumentParser
import Classroom
import LabEngine
import LabFormat
import LabLibrary
import LabServer
import LabTerminal
import StaticPages
import Storage
import SystemIO
import Wording

/// Writes a course or a lab as static pages.
struct Export: ParsableCommand {
    static let configuration = CommandConfiguration(
        abstract: "Write a course or a lab as web pages: a handout, or a recording to play.",
        discussion: """
            A handout opens without a server. To make a PDF, open \(Handout.printPage) in a browser and print it. \
            A recording needs a static web host, and contains the solutions. \
            The folder must be new, empty, or an earlier export of the same kind.
            """)

    @Argument(
        help: ArgumentHelp(
            "A course name, topic/name, or the path of a lab file. With --playable, give as many as you like, "
                + "and choose a lab's steps as in topic/name:1-3,5.", valueName: "name"), completion: .labs)
    var names: [String]

    @Option(
        name: [.customShort("o"), .customLong("output")],
        help: ArgumentHelp("The folder to write to. Defaults to site, or to key with --answers.", valueName: "folder"),
        completion: .directory)
    var chosenOutput: String?

    @Flag(help: "Record the demo, so that visitors can play it in a browser.")
    var playable = false

    @Option(
        help: ArgumentHelp("With --playable: the page that explains how to install ShardLab.", valueName: "url"))
    var installURL: String?

    @Flag(help: "Include answers, hints, solutions and their results.")
    var answers = false

    @Option(
        help: ArgumentHelp("Use the values and option order from this learner's graded attempt.", valueName: "name"))
    var learner: String?

    @Option(help: "With --learner and a single lab: the course in which the learner plays it.")
    var course = ""

    @Option(help: "Use the practice values for this seed. Defaults to \(Self.defaultSeed).")
    var seed: UInt64?

    @Option(help: "The mode to show the labs in. Defaults to lab, or to a lab's first graded mode.")
    var mode: Mode?

    @OptionGroup var labs: LabsOptions

    @OptionGroup var data: DataFolder

    static let defaultSeed: UInt64 = 1

    var output: String { chosenOutput ?? (answers && !playable ? "key" : "site") }

    func validate() throws {
        if output.isEmpty { throw ValidationError("--output must not be empty.") }
        if playable { return try validateRecording() }
        if names.count > 1 { throw ValidationError("Several labs can only be exported with --playable.") }
        if installURL != nil { throw ValidationError("--install-url can only be used with --playable.") }
        if learner != nil, seed != nil { throw ValidationError("--learner cannot be used with --seed.") }
        if learner == nil, !course.isEmpty { throw ValidationError("--course can only be used with --learner.") }
        if mode == .demo, !answers { throw ValidationError("--mode demo fills in the blanks, so it needs --answers.") }
    }

    func run() throws {
        if playable { return try record() }
        let name = names[0]
        // An unusable folder is refused before the labs are played.
        let folder = try HandoutFolder(output, showsAnswers: answers)
        let library = try labs.searchPath(data)
        let exported = try course(named: name, in: library)
        if exported != nil, !course.isEmpty { throw PlainError("--course can only be used with a single lab.") }
        let context = try exported ?? library.course(played: course)
        if let mode, let context, !context.modes.contains(mode) {
            let offered = context.modes.map(\.rawValue).joined(separator: ", ")
            throw PlainError("The course \(context.id) has no \(mode.rawValue) mode. Choose one of: \(offered).")
        }
        let store = learner == nil ? nil : try data.storeToRead()
        let chosen = try (exported?.labs.map(\.lab.name) ?? [name]).map { name -> HandoutLab in
            var chosen = try HandoutLab(name, in: library) { lab in
                let mode = mode ?? lab.defaultMode(in: context)
                return (try identity(for: lab, course: exported?.id ?? course, mode: mode, store), mode)
            }
            if let store { try chosen.useCase(storedIn: store) }
            return chosen
        }
        let handout = try ProgressLine.during("playing the labs", isShown: TerminalFacts.canRedrawErrors) {
            try Handout(
                course: exported.map { HandoutCourse($0, in: library) }, labs: chosen, showsAnswers: answers,
                learner: learner.map { LearnerName.normalized($0) ?? $0 })
        }
        let pages = try handout.pages()
        try folder.write(pages)
        try Console.printClean(summary(of: handout, pages: pages.count))
    }

    /// Nil for the name of a lab.
    func course(named name: String, in library: LabSearchPath) throws -> Course? {
        // Only a name without a topic can be a misspelt course.
        try name.contains("/") || name.hasSuffix(".md") ? library.course(named: name) : library.course(played: name)
    }

    /// Without a store, there is no learner, and practice values are used.
    private func identity(for lab: Lab, course: String, mode: Mode, _ store: DataStore?) throws -> SessionIdentity {
        guard let store else {
            return SessionIdentity(
                lab: lab.id, learner: SessionIdentity.unnamed, practiceSeed: seed ?? Self.defaultSeed)
        }
        let learner = try LearnerChoice(learner).stored(in: store)
        var access = LabAccess()
        if let person = try store.person(learner: learner) {
            let classes = try ClassStore(store).scheduledClasses(of: person).map(\.revealingExams)
            access = LabAccess(of: person, lab: lab.id, in: classes.assigning(lab.id).last, classes: classes)
        }
        let requested = SessionIdentity(course: course, lab: lab.id, learner: learner, salt: access.enrolment?.salt)
        return try store.identity(opening: requested, of: lab, mode: mode, scope: access.scope(isPractice: false))
    }

    private func summary(of handout: Handout, pages: Int) -> [String] {
        let folder = output.hasSuffix("/") ? output : output + "/"
        let omitted = handout.omittedScenes
        return [
            "Wrote \(counted(pages, "page")) \(answers ? "with" : "without") answers.",
            "  To read:  \(folder)\(Handout.firstPage)", "  To print: \(folder)\(Handout.printPage)",
        ]
            + (omitted == 0
                ? [] : ["Left out \(counted(omitted, "scene")) that would show how an earlier step is solved."])
    }
}
