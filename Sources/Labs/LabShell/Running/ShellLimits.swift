/// Limits on one input. Exceeding one ends the input with an error that names it.
package struct ShellLimits: Sendable, Hashable {
    /// The number of expressions and statements evaluated, plus the work of commands and methods, so that every input
    /// ends.
    package var steps: Int
    /// UTF-8 bytes printed.
    package var outputBytes: Int
    /// Objects in use at once.
    package var objects: Int
    /// Nested expressions, calls and values; calling a function takes three to ten levels.
    package var depth: Int
    /// UTF-8 bytes of one string.
    package var stringBytes: Int

    package init(steps: Int, outputBytes: Int, objects: Int, depth: Int = 10_000, stringBytes: Int = 4 << 20) {
        self.steps = steps
        self.outputBytes = outputBytes
        self.objects = objects
        self.depth = depth
        self.stringBytes = stringBytes
    }

    /// Units of a `WorkMeter` that count as one step.
    static let unitsPerStep = 4
    /// The fixed cost of a command.
    static let commandSteps = 50
    /// The fixed cost of a query or a write, whose work on documents is metered separately.
    static let documentCommandSteps = 8

    /// The limits for a learner's input or a lab's block.
    package static let command = ShellLimits(steps: 5_000_000, outputBytes: 1 << 20, objects: 2_000_000)
    /// The limits for one check block.
    package static let check = ShellLimits(steps: 5_000_000, outputBytes: 1 << 16, objects: 2_000_000)
    /// For a value that is given outside a shell.
    package static let literal = ShellLimits(steps: 50_000, outputBytes: 1 << 20, objects: 50_000)
}
