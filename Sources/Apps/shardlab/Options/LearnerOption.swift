import ArgumentParser
import LabTerminal

/// The option `--learner`.
struct LearnerOption: ParsableArguments {
    @Option(
        name: .customLong("learner"),
        help: ArgumentHelp("The learner's name. Defaults to the name that you gave earlier.", valueName: "name"))
    var name: String?

    var choice: LearnerChoice { LearnerChoice(name) }
}
