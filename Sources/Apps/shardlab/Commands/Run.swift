import ArgumentParser
import Foundation
import LabEngine
import LabFormat
import LabLibrary
import LabTerminal
import LabViews
import Storage
import SystemIO
import Wording

/// Plays a lab, step by step.
struct Run: ParsableCommand {
    static let configuration = CommandConfiguration(
        abstract: "Play a lab, step by step.",
        discussion: """
            Type shell commands, or session commands that start with a colon (:help lists them). \
            Your work is saved; run the same command again to resume.
            """)

    @Argument(
        help: "topic/name or the path of a lab file. Defaults to the next lab of --course.", completion: .labs)
    var lab: String?

    @OptionGroup var learner: LearnerOption

    @Option(help: "Play the lab as part of this course, which enforces its prerequisites.", completion: .courses)
    var course = ""

    private static let modes = Mode.allCases.map { "\($0.rawValue) \($0.summary)" }.joined(separator: "; ")

    @Option(
        name: .customLong("mode"),
        help:
            "How to play the lab: \(modes). Defaults to lab, or to the first mode of a course that does not allow lab.")
    var chosenMode: Mode?

    private var mode: Mode { chosenMode ?? .lab }

    @Option(help: "Practise with this seed (not graded).")
    var seed: UInt64?

    @Option(help: "Practise from this step. Earlier steps are solved for you, and nothing is saved.")
    var step: Int?

    @Option(help: "Read inputs from a file, one per line. Use - for standard input.")
    var script: String?

    @Flag(help: "Print one JSON object per line.")
    var json = false

    @Flag(help: "For screen readers: no drawings, no colour, no cursor movement.")
    var plain = false

    @Flag(
        help:
            "Replay and continue work that another version of shardlab recorded. Passed steps stay passed."
    )
    var replay = false

    @Flag(help: "Start a new attempt with different values. Earlier attempts are kept.")
    var again = false

    @Option(help: "Return to the earlier attempt with this number.")
    var attempt: Int?

    @OptionGroup var driverPort: DriverPortOption

    @OptionGroup var labs: LabsOptions

    @OptionGroup var data: DataFolder

    func validate() throws {
        if let step, step < 1 { throw ValidationError("--step must be 1 or greater.") }
    }

    func run() throws {
        var command = self
        if chosenMode == nil, let modes = try labs.searchPath(data).course(played: course)?.modes, !modes.contains(.lab)
        {
            command.chosenMode = modes.first(where: \.counts) ?? modes.first
        }
        try command.play()
    }

    private func play() throws {
        if mode == .demo, again { throw Problem("--again cannot be used with --mode demo, which saves nothing.") }
        if step != nil, again { throw Problem("--again cannot be used with --step, which saves nothing.") }
        if attempt != nil, again || !isStored {
            throw Problem("--attempt cannot be used with --again, --step or --mode demo.")
        }
        if mode == .demo, script != nil {
            throw Problem("--script cannot be used with --mode demo, which takes no input.")
        }
        if mode == .demo, driverPort.number != nil {
            throw Problem("--driver-port cannot be used with --mode demo, which takes no input.")
        }
        let library = try labs.searchPath(data)
        var player = SessionPlayer(library: library, script: script, isJSON: json, isPlain: plain)
        player.driverPort = try driverPort.listen()
        // What is not stored only reads the store, and works without it.
        let store = try isStored ? data.store() : (try? data.existingStore()) ?? ProgressStore()
        let learner = try isStored ? learner.player(in: store, canAsk: player.isTyped) : learner.stored(in: store)
        let guide = try library.course(played: course).map { found throws in
            try CourseGuide(
                found, learner: learner, library: library, store: isStored ? store : data.existingStore(),
                dataOptions: data.arguments)
        }
        let lab = try chosenLab(guide)
        let texts = store.restoringFiles(of: try library.texts(of: lab))
        let edition = try PlayableLab.edition(texts)
        try guide?.checkMayPlay(edition.lab.id, mode: mode, counts: mode.counts && seed == nil && isStored)
        try guide?.checkEdition(edition, path: texts.path)
        let requested = try store.requestedIdentity(
            of: learner, lab: edition.lab.id, course: course, practiceSeed: seed)
        let identity = try openedIdentity(requested, store)
        let argument = try Problem.wrapping { () throws(ProgressError) in try store.argument(for: learner) }
        var call = RunCall(
            lab: lab, learner: argument, course: course, mode: mode, seed: seed, step: step, isPlain: plain,
            dataOptions: data.arguments, labsPath: labs.path)
        call.driverPort = driverPort.number
        guard isStored else { return try playUnstored(edition, identity, player, call).check() }
        let opening = AttemptOpening(
            edition: edition, texts: texts, identity: identity, mode: mode, store: store, canAsk: player.isTyped)
        guard let attempt = try opening.attempt(replaying: replay) else { return }
        var notice = (guide?.introduction(to: edition.lab.id) ?? []) + attempt.notices
        for file in texts.files where file.problem != nil {
            notice.append("Cannot read \(file.path), so the copy that is stored with your progress is used.")
        }
        if identity.practiceSeed != seed {
            notice.append("This seed belongs to a graded attempt, so practice uses different values.")
        }
        if player.isTyped, !plain { store.createHistoryFolder() }
        let result = try player.play(
            PersistedSession(attempt), player.display(call), resumeCommand: call.text, notice: notice,
            history: store.history(of: learner))
        if let course = guide?.progress.course, !json {
            let after = try CourseGuide(
                course, learner: learner, library: library, store: store, dataOptions: data.arguments
            ).conclusion(of: edition.lab.id)
            for line in after { try Console.print(TerminalText.cleanLine(line)) }
        }
        try result.check()
    }

    private var isStored: Bool { PersistedSession.isStored(mode: mode, startsAtStep: step != nil) }

    private func playUnstored(
        _ edition: LabEdition, _ identity: SessionIdentity, _ player: SessionPlayer, _ call: RunCall
    ) throws -> PlayResult {
        let session = try ProgressLine.during("solving the earlier steps", isShown: player.showsProgress) {
            try UnstoredSession.opened(edition, identity, mode: mode, step: step)
        }
        guard mode == .demo else {
            return try player.play(
                session, player.display(call), resumeCommand: call.text, notice: step.map(UnstoredSession.notice) ?? [])
        }
        let pause = player.facts.isOutputTerminal && !json ? Self.demoPause : 0
        var demo = DemoLoop(
            session, display: player.display(call), pause: pause, showsProgress: player.showsProgress)
        return try demo.run()
    }

    /// The attempt that this command continues or starts.
    private func openedIdentity(_ requested: SessionIdentity, _ store: ProgressStore) throws -> SessionIdentity {
        do {
            if step != nil { return try UnstoredSession.practice(requested, isNamed: learner.name != nil, in: store) }
            if let attempt {
                let attempts = try store.attempts(like: store.separatedFromGradedWork(requested), mode: mode)
                let numbered = attempts.filter { $0.attempt.header.number == attempt }
                // After a merge, two attempts can have the same number. The former name selects the merged one.
                let name = LearnerName.key(learner.name ?? requested.learner)
                let named = numbered.last { LearnerName.key($0.attempt.header.learner) == name }
                let own = numbered.last { $0.attempt.header.learner == requested.learner }
                guard let chosen = named ?? own ?? numbered.last else {
                    let numbers = listed(attempts.map { "\($0.attempt.header.number)" })
                    throw Problem("There is no attempt \(attempt) on \(requested.lab). Your attempts: \(numbers).")
                }
                try store.resume(chosen.attempt)
            }
            return try store.identity(opening: requested, mode: mode, again: again)
        } catch let error as ProgressError {
            throw Problem(error.description)
        }
    }

    /// The lab that the command names, or the next one of the course.
    private func chosenLab(_ guide: CourseGuide?) throws -> String {
        if let lab { return lab }
        guard let guide else {
            throw Problem(
                course.isEmpty
                    ? "Specify a lab, or a course with --course. Run shardlab list to see both."
                    : "Unknown course \"\(course)\". Specify a lab, or run shardlab list to see the courses.")
        }
        return try guide.next()
    }

    /// Seconds before each command of a demonstration, so that an audience can read it.
    private static let demoPause = 1.2
}

extension Mode: ExpressibleByArgument {}
