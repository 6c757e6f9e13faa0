import ArgumentParser
import LabFormat
import LabLibrary
import LabTerminal
import SystemIO

/// Plays a lab, step by step.
struct Run: ParsableCommand {
    static let configuration = CommandConfiguration(
        abstract: "Play a lab in the terminal, step by step.",
        discussion: """
            Type shell commands, or session commands that start with a colon (:help lists them). \
            Your work is saved; run the same command again to resume.

            With --script, exits with 1 if the last check of a step failed or an answer was wrong, and with 2 if an \
            input was invalid, was refused or ended with an error.
            """)

    @Argument(
        help: "topic/name or the path of a lab file. Defaults to the next lab of --course.", completion: .labs)
    var lab: String?

    @OptionGroup var learner: LearnerOption

    @Option(help: "Play the lab as part of this course, which enforces its prerequisites.", completion: .courses)
    var course = ""

    @Option(
        name: .customLong("class"),
        help: ArgumentHelp(
            "The class in which the attempt counts, if several of yours assign the lab. Requires a server's store.",
            valueName: "name"))
    var className: String?

    private static let modes = Mode.allCases.map { "\($0.rawValue) \($0.summary)" }.joined(separator: "; ")

    @Option(
        help:
            "How to play the lab: \(modes). Defaults to lab, or to the first mode of a course that does not allow lab.")
    var mode: Mode?

    @Option(help: "Practise with this seed (not graded).")
    var seed: UInt64?

    @Option(
        name: .customLong("case"),
        help: ArgumentHelp("Practise this case of a lab that has several (not graded).", valueName: "id"))
    var caseID: String?

    @Option(
        help: ArgumentHelp(
            "Practise from this step. Earlier steps are solved for you, and nothing is saved.", valueName: "number"))
    var step: Int?

    @Option(help: ArgumentHelp("Read inputs from a file, one per line. Use - for standard input.", valueName: "file"))
    var script: String?

    @Flag(help: "Print one JSON object per line.")
    var json = false

    @Flag(help: "For screen readers: no drawings, no colour, no cursor movement.")
    var plain = false

    @Flag(
        help:
            "If the lab has changed, move your work to its new edition, unless that costs points. Not for work in a class."
    )
    var newEdition = false

    @Flag(help: "Start a new attempt with different values. Earlier attempts are kept.")
    var again = false

    @Option(help: ArgumentHelp("Return to the earlier attempt with this number.", valueName: "number"))
    var attempt: Int?

    @OptionGroup var driverPort: DriverPortOption

    @OptionGroup var labs: LabsOptions

    @OptionGroup var data: DataFolder

    func validate() throws {
        if let step, step < 1 { throw ValidationError("--step must be 1 or greater.") }
    }

    func run() throws {
        let library = try labs.searchPath(data)
        var run = AttemptLauncher(lab: lab, course: course, learner: learner.choice, data: data, labsPath: labs.path)
        run.mode = try mode ?? AttemptLauncher.defaultMode(in: library.course(played: course))
        run.seed = seed
        run.caseID = caseID
        run.step = step
        run.attempt = attempt
        run.startsAgain = again
        run.movesToNewEdition = newEdition
        run.className = className
        try checkCombination(in: run.mode, isStored: run.isStored)
        var player = SessionPlayer(library: library, script: script, isJSON: json, isPlain: plain)
        player.driverPort = try driverPort.listen()
        try run.play(with: player, driverPort: driverPort.number).check()
    }

    /// Not part of `validate`, because the mode can come from the course.
    private func checkCombination(in mode: Mode, isStored: Bool) throws {
        if mode == .demo, again { throw PlainError("--again cannot be used with --mode demo, which saves nothing.") }
        if step != nil, again { throw PlainError("--again cannot be used with --step, which saves nothing.") }
        if attempt != nil, again || !isStored {
            throw PlainError("--attempt cannot be used with --again, --step or --mode demo.")
        }
        if mode == .demo, script != nil {
            throw PlainError("--script cannot be used with --mode demo, which takes no input.")
        }
        if mode == .demo, driverPort.number != nil {
            throw PlainError("--driver-port cannot be used with --mode demo, which takes no input.")
        }
    }
}

extension Mode: ExpressibleByArgument {}
