package import LabSandbox

/// Sees the sandbox while an input runs, and changes nothing.
package struct Spectator {
    package enum Moment: Sendable {
        /// A virtual second has passed in the learner's sandbox.
        case second
        /// The copy of a `fork`. Forks within a fork are not reported.
        case forkBegan, forkSecond, forkEnded
    }

    /// Whether `second` and `forkSecond` are reported, which makes long waits slower.
    let seesTime: Bool
    let see: (Moment, borrowing Sandbox) -> Void

    package init(seesTime: Bool, see: @escaping (Moment, borrowing Sandbox) -> Void) {
        self.seesTime = seesTime
        self.see = see
    }
}

extension Machine {
    /// Reports a second to the spectator; nil if nobody wants to see the current sandbox.
    var reportSecond: ((borrowing Sandbox) -> Void)? {
        guard let spectator, spectator.seesTime, let moment = spectatedSecond else { return nil }
        return { spectator.see(moment, $0) }
    }
}
