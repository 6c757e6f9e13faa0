package import LabEngine

/// The latest stored state of a learner's work on a lab. A server compares it with what it has in memory.
package struct WorkHead: Sendable {
    /// The end of a stored journal.
    package struct End: Sendable {
        var length = 0
        var lastLineJSON: String?

        /// Whether the stored lines are those of `journal` after its first `skipped`.
        package func matches(_ journal: Journal, skipping skipped: Int = 0) -> Bool {
            guard length == journal.lines.count - skipped else { return false }
            if length == 0 || lastLineJSON == journal.lastLineJSON { return true }
            let stored: JournalLine? = lastLineJSON.flatMap { try? JSONLine.decode(JournalLine.self, from: $0) }
            return JournalLine.isSame(stored, journal.lines.last)
        }
    }

    /// Changes whenever another attempt of the series is worked on or becomes the current one.
    package struct Sibling: Sendable, Hashable {
        package let id: Int64
        package let isSelected: Bool
        let length: Int
    }

    package struct ScratchWork: Sendable {
        package let token: String
        package let origin: String
        package let end: End
    }

    /// Nil unless the attempt is still the learner's current one, with the same edition.
    package internal(set) var end: End?
    /// Oldest first.
    package internal(set) var siblings: [Sibling] = []
    /// The scratch work of a demonstration or a free sandbox.
    package internal(set) var own: ScratchWork?
    package internal(set) var copy: ScratchWork?
    package internal(set) var running: RunningInput?
    package internal(set) var stop: StopSignal?
}
