import Hashing

/// A learner's work on a lab of a course, which determines the seed.
package struct SessionIdentity: Sendable, Hashable {
    /// The learner of calls that name none.
    package static let unnamed = "me"

    /// The name of a learner with whom labs are tested, counted from 1.
    package static func testLearner(_ number: Int) -> String { "learner-\(number)" }

    package var course: String
    package var lab: String
    package var learner: String
    /// A seed chosen for practice, which is not graded.
    package var practiceSeed: UInt64?
    /// Counts from 1. Each new attempt gets other variables and another order of options.
    package var attempt: Int
    package var optionOrder: OptionOrder
    /// Derived from the secret of a class, so that the seed cannot be computed from the name.
    package var salt: String?
    /// The attempt's current owner, if its learner was merged into another. The seed does not depend on it.
    package var owner: String?
    /// How a new attempt is scored. The seed does not depend on it.
    package var scoring: Scoring?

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

    /// A practice identity with a deterministic seed that is unrelated to this identity's.
    package var unrelatedPractice: SessionIdentity {
        var practice = self
        practice.practiceSeed = Self.seed(of: ["practice", "\(seed)"])
        return practice
    }

    static func seed(of parts: [String]) -> UInt64 {
        let text = parts.map(\.lengthPrefixed).joined()
        return HashFunction.sha256.hash(text.utf8).bytes.prefix(8).reduce(0) { $0 << 8 | UInt64($1) }
    }

    /// The seed for shuffling the options of questions; nil if they keep the file's order.
    var optionSeed: UInt64? { optionOrder == .drawn ? seed : nil }
}

/// The order in which the options of questions appear.
package enum OptionOrder: String, Sendable, Hashable, Codable {
    /// The order of the lab's file. Used by attempts that began before options were shuffled.
    case file
    /// Drawn from the learner's seed, so that one learner's answer is no help to another.
    case drawn
}
