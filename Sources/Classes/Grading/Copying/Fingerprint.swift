/// The parts of an attempt that are compared with other learners' work. Its size is bounded.
struct Fingerprint: Codable, Sendable {
    struct Entry: Codable, Sendable {
        /// Equal for inputs that count as the same.
        let hash: UInt64
        /// The input's number in the journal.
        let input: Int
        /// The start of what was typed.
        let text: String
        /// Equal for commands that differ only in their numbers; nil for an answer.
        var shape: UInt64?
    }

    /// The limit for each list of entries.
    static let maxEntries = 50
    static let maxTextBytes = 80

    /// The longest commands that do not come from the lab, longest first.
    var commands: [Entry] = []
    var rightAnswers: [Entry] = []
    /// Only first tries, because a learner who keeps guessing will hit somebody's answer.
    var wrongAnswers: [Entry] = []
    /// Equal for copies of one submission; nil if there are too few inputs to tell.
    var recording: UInt64?
    /// The time of the first input, in seconds since 1970.
    var began: Int64?
    /// The time taken to pass all steps; nil unless this is a first attempt that did so without showing solutions.
    var seconds: Int64?
    /// The author's estimate of that time.
    var estimatedSeconds: Int64 = 0
}
