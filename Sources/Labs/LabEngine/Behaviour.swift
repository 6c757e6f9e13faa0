import LabFormat

/// The version of everything that affects the result of a replay.
///
/// It goes up by one whenever a rule of the simulation, the shell or the scoring changes; the golden traces fail until it does.
package enum Behaviour {
    package static let current = 23
}

extension Lab {
    /// Whether an answer's change counts even if the answer ends with a read.
    var gradesAllWrites: Bool { legacy?.gradesAllWrites != false }
}
