/// A `check` block: assertions on the outcome, each with the message that learners see when it fails.
package struct CheckBlock: Sendable, Hashable {
    package enum Kind: Sendable, Hashable {
        /// All assertions must hold at `:check`.
        case all
        /// As `all`, and each assertion earns its share of the points.
        case each
        /// Must hold after every command and every virtual second since the step began.
        case keep
    }

    package let kind: Kind
    /// A constraint has no points. While it is false, the step's checks and goals earn nothing.
    package let isConstraint: Bool
    package let title: String
    package let titlePosition: SourcePosition
    /// Points for passing, after the step's points have been distributed.
    package internal(set) var points: Int
    package let declaredPoints: Int?
    /// The lines as written; variables are not replaced yet.
    package let source: Excerpt
    package let line: Int
    package internal(set) var quantity: QuantityBlock?
    package internal(set) var shows: [ShowBlock] = []

    package var holdsFromStart: Bool { kind == .keep || isConstraint }
}

/// A `show` block: how to draw the run on which its check has failed. It never affects the verdict.
package struct ShowBlock: Sendable, Hashable {
    /// What the run is called, such as "the sale".
    package let title: String
    /// A name on the line of the check that starts the run; nil for any run.
    package let function: Excerpt?
    package let skippedSeconds: Int
    package let when: Excerpt?
    package let peak: Excerpt?
    package let scene: LabReference?
    package let parts: [String]?
    package let line: Int

    /// The name under which `when` and `peak` get the seconds since the run began.
    package static let elapsedName = "elapsed"
}

/// A `claim` block: an experiment that shows a statement of the lesson to be true. Only the lab's tests run it.
package struct ClaimBlock: Sendable, Hashable {
    package let title: String
    /// Written like the source of a check.
    package let source: Excerpt
    package let line: Int
    let cases: [LabReference]
}

/// A `goal` block (golf): the learner minimises or maximises a value.
package struct GoalBlock: Sendable, Hashable {
    package enum Better: String, Sendable, Hashable, CaseIterable {
        case lower
        case higher
    }

    package let title: String
    package internal(set) var points: Int
    package let declaredPoints: Int?
    /// The expression whose value is compared with par.
    package let value: Excerpt
    package let better: Better
    /// Nil if the best solution sets it.
    package let par: Double?
    package let unit: String
    package let line: Int
}

/// A `quantity` block: the figure that a task shows, with its unit and limit. It never affects the verdict.
package struct QuantityBlock: Sendable, Hashable {
    package struct Limit: Sendable, Hashable {
        package let expression: Excerpt
        /// True for `atLeast`, false for `atMost`.
        package let isMinimum: Bool
    }

    /// An expression that may use the constants of its check.
    package let value: Excerpt
    /// Empty for a plain number.
    package let unit: String
    /// The words that follow the figure; variables are not replaced yet.
    package let label: String
    /// Nil if it is taken from the check.
    package let limit: Limit?
    /// The scene's measure on which the limit is drawn.
    package let measure: String?
    package let line: Int
}
