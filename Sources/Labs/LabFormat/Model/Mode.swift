/// How a lab is played; the mode decides which blanks are open.
package enum Mode: String, Sendable, Hashable, Codable, CaseIterable {
    case lab
    case demo
    case challenge
    case expert

    /// The levels of the blanks that a learner fills in this mode.
    package var openBlanks: Set<Blank.Level> {
        switch self {
        case .lab: [.plain]
        case .demo: []
        case .challenge: [.plain, .challenge]
        case .expert: [.plain, .challenge, .expert]
        }
    }

    /// Whether this mode shows `guide` blocks, and lists the methods that a step needs.
    package var isGuided: Bool { self == .lab || self == .demo }

    /// Whether an attempt in this mode earns points.
    package var counts: Bool { self != .demo }

    /// What a learner gets in this mode; it follows the mode's name in a sentence.
    package var summary: String {
        switch self {
        case .lab: "shows examples and lists the methods that you need"
        case .challenge: "lists no methods, and hints cost more"
        case .expert: "shows no commands at all, and hints cost most"
        case .demo: "plays the lab for you and is not graded"
        }
    }
}

package enum Difficulty: String, Sendable, Hashable, CaseIterable {
    case beginner
    case intermediate
    case advanced
}
