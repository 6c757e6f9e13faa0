package import LabEngine

/// Work that is not graded and is kept only for a while: a demonstration, a free sandbox, or a copy of a sandbox.
package struct Scratch: Sendable, Hashable {
    /// A `token` is random, and tells the work apart from earlier and later work under the same name.
    package enum Change: Sendable {
        /// `origin` identifies the state that the first input applies to. This replaces work with another origin, and
        /// is refused if there is work with the same origin.
        case start(token: String, origin: String, firstLine: JournalLine? = nil, addsLearner: Bool)
        /// `index` counts from 1.
        case append(JournalLine, index: Int, token: String)
        /// Nil removes the work regardless of its token.
        case remove(token: String?)
    }

    /// Scratch work is deleted this long after its last input.
    package static let lifetimeHours = 24
    package static let maxPerLearner = 40

    let learner: String
    let lab: String
    private(set) var name: String

    /// `variant` distinguishes a learner's scratch work on the same lab.
    package init(learner: String, lab: String, variant: String) {
        self.learner = learner
        self.lab = lab
        name = "\(lab) \(variant)"
    }

    /// The copy of this work's sandbox.
    package var copy: Scratch {
        var copy = self
        copy.name += " copy"
        return copy
    }
}
