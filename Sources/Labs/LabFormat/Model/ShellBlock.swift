/// A `shell` block: commands for the learner, or a hidden set-up.
package struct ShellBlock: Sendable, Hashable {
    /// For a block with a script, its offsets refer to that file.
    package internal(set) var fragment: Fragment
    package let notes: [CommandNote]
    /// What the block prints, if an `output` block follows it.
    package var output: OutputBlock?
    /// The line of the opening fence.
    package let line: Int
    /// The title of a `shell given` block: the sentence behind which its source is folded.
    package internal(set) var summary: String?
    package internal(set) var script: SetupScript?
    /// Whether it is a `shell setup before-data` block.
    package internal(set) var runsBeforeData = false
    /// Whether it is a `shell guide` block, which only guided modes show.
    package internal(set) var isGuide: Bool = false
    /// The cases that it belongs to; empty for all.
    package internal(set) var cases: [LabReference] = []
}

/// What an author says about a command, for `shardlab test`. Learners never see it.
package struct CommandNote: Sendable, Hashable {
    package enum Kind: Sendable, Hashable {
        /// `// mutant ok: reason`: leaving the command out may go unnoticed.
        case exemption
        /// The same for a wait, which needs no comment.
        case wait
        /// `// fails: NamespaceNotFound`
        case fails(String)
    }

    package let kind: Kind
    /// The line in the file.
    package let line: Int
}

/// A `shell solution` block: commands that pass their step.
package struct SolutionBlock: Sendable, Hashable {
    /// Nil if the block has no title.
    package let name: String?
    package let fragment: Fragment
    package let notes: [CommandNote]
    package let line: Int
    /// The cases that it belongs to; empty for all.
    package internal(set) var cases: [LabReference] = []

    /// The commands without the author's notes; variables are not replaced yet.
    package var source: Excerpt { fragment.excerpt }
}

/// A `shell wrong` block: commands after which the named checks fail, and no others.
package struct WrongBlock: Sendable, Hashable {
    package let name: String
    /// The titles of the checks that must fail.
    package internal(set) var fails: [LabReference]
    /// False if `fails` is only inferred, or empty. Any failure will do then.
    package let namesFailures: Bool
    /// Words that their advice must contain.
    package let says: [String]
    package let fragment: Fragment
    package let notes: [CommandNote]
    package let line: Int
    /// The cases that it belongs to; empty for all.
    package internal(set) var cases: [LabReference] = []

    /// The commands without the author's notes; variables are not replaced yet.
    package var source: Excerpt { fragment.excerpt }
}

/// An `output` block: what the `shell` block above it prints; `...` matches anything.
package struct OutputBlock: Sendable, Hashable {
    package let text: String
    package let line: Int
}
