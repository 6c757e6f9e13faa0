import Wording

/// A reason to look at some learners' work on a lab. It never changes a grade.
package struct CopyingSign: Sendable {
    package enum Kind: Sendable, Hashable {
        case sameRecording
        case sameCommands(count: Int)
        /// The first place has the wrong answer. It was right for this many learners, who follow if they are few.
        case othersAnswer(learners: Int)
        case fast(seconds: Int64, median: Int64)
    }

    package struct Place: Sendable {
        /// An index into the work that was compared.
        package let work: Int
        /// The number of the input to look at.
        package var input: Int?
    }

    package let kind: Kind
    package let places: [Place]
    /// The start of the input at the first place.
    package var excerpt: String?

    /// A phrase that the excerpt can follow.
    package var text: String {
        switch kind {
        case .sameRecording: "Copies of one submission"
        case .sameCommands(let count): "The same \(count) unusual commands, such as"
        case .othersAnswer(let learners): "A wrong answer that was right for \(counted(learners, "other learner")):"
        case .fast(let seconds, let median):
            "Finished in \(Figure.span(seconds: Double(max(seconds, 1)))), while the median is \(Figure.span(seconds: Double(median)))"
        }
    }
}
