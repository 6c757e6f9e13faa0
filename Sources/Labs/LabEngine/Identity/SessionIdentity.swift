import Hashing

/// A learner's work on a lab of a course, which determines the seed.
package struct SessionIdentity: Sendable, Hashable {
    /// The learner of calls that name none.
    package static let unnamed = "me"

    package var course: String
    package var lab: String
    package var learner: String
    /// A chosen seed: practice, which is not graded.
    package var practiceSeed: UInt64?
    /// From 1; a learner who begins the lab again gets other variables and another order of options.
    package var attempt: Int
    package var optionOrder: OptionOrder
    /// From the secret of a class, so that the seed cannot be derived from the name.
    package var salt: String?
    /// The learner who has the attempt now, if it was merged into another. The seed does not depend on it.
    package var owner: String?

    package init(
        course: String = "", lab: String, learner: String, practiceSeed: UInt64? = nil, attempt: Int = 1,
        optionOrder: OptionOrder = .drawn, salt: String? = nil
    ) {
        self.course = course
        self.lab = lab
        self.learner = learner
        self.practiceSeed = practiceSeed
        self.attempt = attempt
        self.optionOrder = optionOrder
        self.salt = salt
    }

    package var isPractice: Bool { practiceSeed != nil }

    /// The chosen seed, or the first eight bytes, big-endian, of SHA-256 over course, lab, learner and, from the second
    /// on, the attempt's number. A salt follows the number, which is then always there.
    ///
    /// Each part is prefixed with its length, so that different identities give different bytes.
    package var seed: UInt64 {
        if let practiceSeed { return practiceSeed }
        let number = attempt > 1 || salt != nil ? ["\(attempt)"] : []
        return Self.seed(of: [course, lab, learner] + number + (salt.map { [$0] } ?? []))
    }

    /// Practice with values that are unrelated to this identity's, and the same each time.
    package var unrelatedPractice: SessionIdentity {
        var practice = self
        practice.practiceSeed = Self.seed(of: ["practice", "\(seed)"])
        return practice
    }

    private static func seed(of parts: [String]) -> UInt64 {
        let text = parts.map(\.lengthPrefixed).joined()
        return HashFunction.sha256.hash(text.utf8).bytes.prefix(8).reduce(0) { $0 << 8 | UInt64($1) }
    }

    /// What the options of questions are shuffled with; nil if they keep the file's order.
    var optionSeed: UInt64? { optionOrder == .drawn ? seed : nil }
}
