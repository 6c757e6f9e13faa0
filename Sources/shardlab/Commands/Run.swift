import ArgumentParser
import Foundation
import LabEngine
import LabFormat
import LabLibrary
import LabTerminal
import LabViews
import Progress
import SystemIO

/// Plays a lab, step by step.
struct Run: ParsableCommand {
    static let configuration = CommandConfiguration(
        abstract: "Play a lab, step by step.",
        discussion: """
            At a terminal you type commands of the shell, and the session's own words behind a colon: :help lists them. \
            What you did is kept; the same call goes on where you stopped.
            """)

    @Argument(
        help: "topic/name, or the path of a lab's file; left out, the next lab of --course.", completion: .labs)
    var lab: String?

    @OptionGroup var learner: LearnerOption

    @Option(help: "The course that the lab is played in: its order is kept.")
    var course = ""

    private static let modes = Mode.allCases.map { "\($0.rawValue) \($0.summary)" }.joined(separator: "; ")

    @Option(help: "How the lab is played: \(modes).")
    var mode: Mode = .lab

    @Option(help: "Practise with this seed: it is not graded.")
    var seed: UInt64?

    @Option(help: "Practise from this step on: those before it are solved, and nothing is kept.")
    var step: Int?

    @Option(help: "Read what a learner would type from a file, a line each; - is standard input.")
    var script: String?

    @Flag(help: "Print one JSON object a line.")
    var json = false

    @Flag(help: "For screen readers: no drawings, no colour, no cursor movement.")
    var plain = false

    @Flag(
        help:
            "Go on with work that a shardlab of another behaviour recorded: it is replayed, and passed steps stay passed."
    )
    var replay = false

    @Flag(help: "Begin the lab again, with other values. The work so far is kept.")
    var again = false

    @OptionGroup var data: DataFolder

    func validate() throws {
        if let step, step < 1 { throw ValidationError("--step must be the number of a step, from 1.") }
    }

    func run() throws {
        if mode == .demo, again { throw Problem("Nothing of a demonstration is kept. Leave --again out.") }
        if step != nil, again { throw Problem("Nothing of practice with --step is kept. Leave --again out.") }
        if mode == .demo, script != nil { throw Problem("A demonstration plays by itself. Leave --script out.") }
        let player = SessionPlayer(
            library: .current, script: script, isJSON: json, isPlain: plain,
            historyPath: isStored ? data.url.appending(path: "history").path : nil)
        let store = isStored ? try data.store() : nil
        let learner = try learner(store, canAsk: player.isTyped)
        let guide = try LabSearchPath.current.course(played: course).map { found throws in
            try CourseGuide(
                found, learner: learner, library: .current, store: data.existingStore(), dataPath: data.path)
        }
        let lab = try chosenLab(guide)
        let texts = try LabSearchPath.current.texts(of: lab)
        let edition = try PlayableLab.edition(texts)
        try guide?.checkMayPlay(edition.lab.id, mode: mode, counts: mode.counts && seed == nil && isStored)
        try guide?.checkEdition(edition, path: texts.path)
        var identity = SessionIdentity(course: course, lab: edition.lab.id, learner: learner, practiceSeed: seed)
        if let store {
            identity = try Problem.wrapping { [identity] () throws(ProgressError) in
                try store.identity(opening: identity, mode: mode, again: again)
            }
        }
        let call = RunCall(
            lab: lab, learner: learner, course: course, mode: mode, seed: seed, step: step, isPlain: plain,
            dataPath: data.path)
        guard let store else { return try end(playUnstored(edition, identity, player, call)) }
        let opening = AttemptOpening(
            edition: edition, texts: texts, identity: identity, mode: mode, store: store, canAsk: player.isTyped)
        guard let attempt = try opening.attempt(replaying: replay) else { return }
        let notice = (guide?.introduction(to: edition.lab.id) ?? []) + attempt.notices
        let status = try player.play(
            KeptSession(attempt), player.display(call), comeBack: call.text, notice: notice)
        if let course = guide?.progress.course, !json {
            let after = try CourseGuide(
                course, learner: learner, library: .current, store: data.existingStore(), dataPath: data.path
            ).conclusion(of: edition.lab.id)
            for line in after { try Console.print(TerminalText.cleanLine(line)) }
        }
        try end(status)
    }

    /// Nothing is kept of a demonstration, nor of a session that begins at a later step.
    private var isStored: Bool { mode != .demo && step == nil }

    private func learner(_ store: ProgressStore?, canAsk: Bool) throws -> String {
        guard let store else { return try learner.stored(in: nil) }
        return try learner.player(in: store, canAsk: canAsk)
    }

    private func playUnstored(
        _ edition: LabEdition, _ identity: SessionIdentity, _ player: SessionPlayer, _ call: RunCall
    ) throws -> ExitStatus {
        let session = try ProgressLine.during("solving the steps before it", isShown: player.showsProgress) {
            try UnstoredSession.opened(edition, identity, mode: mode, step: step)
        }
        guard mode == .demo else {
            return try player.play(
                session, player.display(call), comeBack: call.text, notice: step.map(UnstoredSession.notice) ?? [])
        }
        let pause = player.facts.isOutputTerminal && !json ? Self.demoPause : 0
        var demo = DemoLoop(
            session, display: player.display(call), pause: pause, showsProgress: player.showsProgress)
        return try demo.run()
    }

    private func end(_ status: ExitStatus) throws {
        if status != .success { throw status }
    }

    /// The lab that the call names, or the next one of the course.
    private func chosenLab(_ guide: CourseGuide?) throws -> String {
        if let lab { return lab }
        guard let guide else {
            throw Problem(
                course.isEmpty
                    ? "Name a lab, or a course with --course. shardlab list shows what there is."
                    : "There is no course \"\(course)\" whose labs could be told. Name the lab.")
        }
        return try guide.next()
    }

    /// Seconds before each command of a demonstration, so that an audience can read it.
    private static let demoPause = 1.2
}

extension Mode: ExpressibleByArgument {}
