/// The order in which the options of questions appear.
package enum OptionOrder: String, Sendable, Hashable, Codable {
    /// The order of the lab's file. Used by attempts that began before options were shuffled.
    case file
    /// Drawn from the learner's seed, so that one learner's answer is no help to another.
    case drawn
}
