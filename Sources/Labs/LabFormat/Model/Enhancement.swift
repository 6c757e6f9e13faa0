/// Background information that any step may refer to; it earns no points.
package struct Enhancement: Sendable, Hashable {
    /// `topic.name`.
    package let id: String
    package let path: String
    package let line: Int
    /// Prose, code, quizzes and fills in file order.
    package var nodes: [LabNode] = []
    /// Good practices; each is a Markdown text.
    package var tips: [Prose] = []
    package var troubleshooting: [TroubleshootingEntry] = []
    /// The texts of the deeper headings.
    var subheadings: [String] = []

    /// `topic/enhancements`, the base for its relative links.
    package var file: String { LabPath.id(of: path) }

    /// Blanks and questions have letters, since numbers belong to the step: A, B ... Z, A1, B1 ...
    package static func letter(ofExercise index: Int) -> String {
        let letter = String(UnicodeScalar(UInt8(65 + index % 26)))
        return index < 26 ? letter : "\(letter)\(index / 26)"
    }
}

/// An error that learners meet, offered when its symptom appears.
package struct TroubleshootingEntry: Sendable, Hashable {
    package let symptom: String
    package let cause: String
    package let remedy: String
    package let line: Int
}

/// The enhancements of one topic, from `labs/<topic>/enhancements.md`.
package struct EnhancementFile: Sendable, Hashable {
    package let path: String
    package var language: String?
    package var enhancements: [Enhancement] = []
}
