/// A part of a lab that its reader sees.
package enum LabNode: Sendable, Hashable {
    case prose(Prose)
    case shell(ShellBlock)
    /// Functions and data that learners get.
    case given(ShellBlock)
    case check(CheckBlock)
    case goal(GoalBlock)
    case quiz(QuizBlock)
    case written(WrittenBlock)
    case fill(FillBlock)
    case controls(ControlsBlock)
    case exercise(ExerciseBlock)
    /// A text that stays in view until its step ends.
    case pin(title: String, Prose)
    case view(ViewBlock)
    case code(CodeBlock)
}

/// Markdown between two blocks, as its author wrote it; variables are not replaced yet.
package struct Prose: Sendable, Hashable {
    let text: String
    package let line: Int
    /// The links and footnotes that the text uses from the rest of its file, and how its numbering continues.
    var definitions = ""
    /// The cases that a hint or a closing text belongs to; empty for all.
    package internal(set) var cases: [LabReference] = []
    /// Whether it is a `guide` block, which only guided modes show.
    package internal(set) var isGuide: Bool = false

    /// The text, followed by the definitions that make it self-contained.
    package var markdown: String { definitions.isEmpty ? text : text + "\n\n" + definitions }

    init(markdown: String, line: Int) {
        text = markdown
        self.line = line
    }
}

/// A fenced block in a foreign language; nothing in it is replaced.
package struct CodeBlock: Sendable, Hashable {
    /// The first word of the info string, possibly empty.
    package let language: String
    package let text: String
    package let line: Int
}

/// A `fill` block: a file with blanks, written to the sandbox's file system once they are filled.
package struct FillBlock: Sendable, Hashable {
    package let file: String
    package let fragment: Fragment
    package internal(set) var points: Int
    package let declaredPoints: Int?
    package let line: Int
}

/// A `quiz` block with a `model`: learners write a few sentences, and the staff of a class grade them.
package struct WrittenBlock: Sendable, Hashable {
    /// Markdown in which variables are not replaced yet, like `model`.
    package let ask: String
    package let model: String
    /// They count only in the grade of a class, and are not a part of the step's points.
    package let points: Int
    package let line: Int
}

extension Step {
    package var writtenBlocks: [WrittenBlock] {
        nodes.compactMap { node in if case .written(let block) = node { block } else { nil } }
    }
}
