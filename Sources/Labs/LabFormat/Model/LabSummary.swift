/// What a learner should remember from a lab: the front matter's `rules` and `commands`.
package struct LabSummary: Sendable, Hashable {
    package struct Command: Sendable, Hashable {
        /// The command is only displayed, and may be for any program.
        package let text: String
        /// Inline Markdown.
        package let means: String
    }

    package static let rulesTitle = "Rules to remember"
    package static let commandsTitle = "Real commands"

    /// Inline Markdown.
    package internal(set) var rules: [String] = []
    package internal(set) var commands: [Command] = []

    package var isEmpty: Bool { rules.isEmpty && commands.isEmpty }
}
