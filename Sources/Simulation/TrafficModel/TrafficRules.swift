/// Rules of the traffic that have changed between releases.
package struct TrafficRules: Sendable, Hashable {
    private let behaviour: Int

    package init(behaviour: Int = .max) { self.behaviour = behaviour }

    /// Whether a stress test may take the name of one that has ended.
    package var reusesTestNames: Bool { behaviour >= 9 }
    /// Whether `traffic.configure` also changes global balancers.
    package var configuresGlobalBalancers: Bool { behaviour >= 11 }
    /// Whether `traffic.configure` also changes services and clients, and stopped clients can start again before all
    /// their requests have ended.
    package var reconfigures: Bool { behaviour >= 14 }
    /// Whether the timeout and the breaker of an async call stop applying once its message is in the queue.
    package var detachesMessages: Bool { behaviour >= 16 }
    /// Whether hashing balancers route a call by its caller or user. Otherwise it gets a random server.
    package var hashesCalls: Bool { behaviour >= 16 }
    /// Whether a series of `traffic_errors` begins with 0.
    var startsErrorsAtZero: Bool { behaviour >= 16 }
}
