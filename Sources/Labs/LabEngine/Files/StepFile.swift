/// The file of a `file` block, as it is for one state of the sandbox.
package struct StepFile: Sendable, Hashable {
    package struct Piece: Sendable, Hashable {
        package let text: String
        /// Whether it is one of the learner's values.
        package var isMarked: Bool = false
        /// Whether it differs from the value, which was too long or had unsafe characters.
        var isChanged: Bool = false
    }

    package enum Content: Sendable, Hashable {
        case text([Piece])
        /// There is no file for this state. The reason is plain text with code in backticks.
        case absent(reason: String)
        /// The template has failed on this line of the lab.
        case failed(line: Int, reason: String)
    }

    package let name: String
    /// The command that runs it.
    package let run: String?
    /// The program and version on which it was tested.
    package let tested: String?
    package internal(set) var content: Content
    /// The line of its block.
    package let line: Int

    package var text: String? {
        if case .text(let pieces) = content { pieces.map(\.text).joined() } else { nil }
    }

    /// What a learner reads if there is no text. An error is not quoted, because it may contain the lab's secrets.
    package var problem: String? {
        switch content {
        case .text: nil
        case .absent(let reason): reason
        case .failed: "The lab cannot create this file from the current state of your sandbox."
        }
    }

    package func withheld(because reason: String) -> StepFile {
        var file = self
        file.content = .absent(reason: reason)
        return file
    }
}
