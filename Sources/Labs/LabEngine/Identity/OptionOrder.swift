/// The order in which the options of questions appear.
package enum OptionOrder: String, Sendable, Hashable, Codable {
    /// As in the lab's file: attempts that began before orders were drawn.
    case file
    /// Drawn from the learner's seed, so that one learner's answer is no help to another.
    case drawn
}
