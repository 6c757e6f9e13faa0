package import LabSandbox
package import SimKernel

/// A read-only observer of the sandbox while an input runs.
package struct Spectator {
    package enum Moment: Sendable {
        /// A virtual second has passed in the learner's sandbox.
        case second
        /// Events of the sandbox copy in a `fork`. Nested forks are not reported.
        case forkBegan, forkSecond, forkEnded
    }

    /// Called before each wait in the learner's sandbox, with the times at which it begins and will end.
    package var sampler: ((Micros, Micros) -> WaitSampler?)?
    /// The same for waits in a `fork` that is not nested.
    package var forkSampler: ((Micros, Micros) -> WaitSampler?)?
    /// Whether `second` and `forkSecond` are reported, which makes long waits slower.
    let observesTime: Bool
    let see: (Moment, borrowing Sandbox) -> Void

    package init(observesTime: Bool, see: @escaping (Moment, borrowing Sandbox) -> Void) {
        self.observesTime = observesTime
        self.see = see
    }
}

extension Machine {
    /// Reports a second to the spectator; nil if no spectator observes time in the current sandbox.
    var reportSecond: ((borrowing Sandbox) -> Void)? {
        guard let spectator, spectator.observesTime, let moment = spectatedSecond else { return nil }
        return { spectator.see(moment, $0) }
    }
}
