import ArgumentParser
import Authoring
import LabEngine
import LabFormat
import LabLibrary
import LabTerminal
import LabViews
import SystemIO
import Wording

/// Tests labs.
struct Test: ParsableCommand {
    static let configuration = CommandConfiguration(
        abstract: "Prove labs: untouched they fail, solutions pass, wrong answers fail where they say.")

    @Argument(help: "Labs as topic/name, files, or folders of labs; by default the folder labs.", completion: .file())
    var paths: [String] = []

    @Option(help: "How many learners' seeds each lab is tried with.")
    var seeds = 1

    @Option(help: "Test only this step; those before it are solved.")
    var step: Int?

    @Flag(
        help:
            "Then leave out each command of the solutions and each assertion of the checks in turn, and name those that nobody misses."
    )
    var mutants = false

    @Flag(
        help:
            "Hold the lab to what makes it teach: like --mutants, and the shown commands alone may pass one step at most."
    )
    var strict = false

    @Flag(help: "Try everything. Without it a learner's run ends at its first failure.")
    var keepGoing = false

    @Flag(help: "Lint and test again whenever a file is saved, until Ctrl-C.")
    var watch = false

    @Flag(help: "Print a JSON array of reports.")
    var json = false

    @Option(help: "Also write a JUnit report to this file.")
    var junit: String?

    func validate() throws {
        guard (1...10_000).contains(seeds) else {
            throw ValidationError("--seeds must be from 1 to 10000.")
        }
        if let step, step < 1 { throw ValidationError("--step must be the number of a step, from 1.") }
        if watch && json { throw ValidationError("--watch and --json exclude each other.") }
    }

    func run() throws {
        if watch { try TestWatch(names: paths, library: .current, test: passes).run() }
        guard try passes(LabPaths.texts(paths, in: .current)) else { throw ExitStatus.failed }
    }

    /// Tests labs and prints what was found.
    private func passes(_ texts: [LogicTexts]) throws -> Bool {
        let editions = try texts.map(PlayableLab.edition)
        if let step, let short = editions.first(where: { $0.lab.steps.count < step }) {
            throw Problem("\(short.lab.id) has \(counted(short.lab.steps.count, "step")), and no step \(step).")
        }
        var options = LabTest.Options()
        options.seeds = seeds
        options.step = step
        options.mutants = mutants || strict
        options.teaches = strict
        options.continues = keepGoing
        let reports = LabTests.run(
            editions, options: options, showsProgress: TerminalFacts.now().canRedraw(isPlain: false) && !json)
        if let junit { try write(JUnitText.xml(reports), to: junit) }
        if json {
            try Console.print(try JSONText.pretty(reports))
        } else {
            for report in reports {
                for line in LabReportText.lines(report, in: .current) { try Console.print(TerminalText.clean(line)) }
            }
        }
        return reports.allSatisfy(\.passed)
    }

    private func write(_ text: String, to path: String) throws {
        do {
            try OutputFile.write(text, to: path)
        } catch {
            throw Problem("\(path) cannot be written. Choose another file with --junit.")
        }
    }
}
