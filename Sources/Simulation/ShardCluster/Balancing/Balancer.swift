package import SimKernel

/// The state of the balancer's rounds; `ClusterSettings` says whether it may run.
package struct Balancer: Sendable {
    package enum State: Sendable, Hashable {
        case waiting
        /// A round is in progress: `left` of its `started` migrations are still running.
        case moving(started: Int, left: Int, since: Micros)
    }

    package internal(set) var state: State = .waiting
    /// `numBalancerRounds` of balancerStatus.
    package internal(set) var rounds: Int64 = 0
    /// The time of the AutoMerger's last round, or the cluster's start.
    var autoMergedAt: Micros = 0
    /// The inputs of the last round, if it found nothing to move.
    var idleInputs: CopyOnWrite<RoundInputs>?

    package var inRound: Bool { state != .waiting }
}
