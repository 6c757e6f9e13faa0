/// A `controls` block: settings that the learner chooses, and the commands that try them.
package struct ControlsBlock: Sendable, Hashable {
    package let controls: [Control]
    /// Commands in which `${name}` is the value of a control or a variable.
    package let run: Excerpt
    package let button: String
    package let line: Int
}

/// A setting with a finite list of values. No other value is ever inserted into a command.
package struct Control: Sendable, Hashable {
    package enum Kind: Sendable, Hashable {
        case choice
        case slider(ClosedRange<Int>, step: Int)
        /// Its values are `false` and `true`.
        case toggle
    }

    package struct Option: Sendable, Hashable {
        package let value: String
        package let label: String
        package let counterparts: [Counterpart]
    }

    /// How real software spells a setting.
    package struct Counterpart: Sendable, Hashable {
        package let software: String
        /// It may contain the `${name}` of controls.
        package let text: String
    }

    package static let maxCount: Int = 6
    package static let maxSliderSteps: Int = 200

    package let name: String
    package let label: String
    package let kind: Kind
    package let unit: String
    package let options: [Option]
    package let counterparts: [Counterpart]
    package let initial: Option
    /// A value with which the step passes.
    package let solution: Option

    /// The valid values for messages: "random, roundRobin" or "2 to 20 in steps of 2".
    package var validValues: String {
        guard case .slider(let range, let step) = kind else { return options.map(\.value).joined(separator: ", ") }
        return "\(range.lowerBound) to \(range.upperBound)" + (step == 1 ? "" : " in steps of \(step)")
    }
}
