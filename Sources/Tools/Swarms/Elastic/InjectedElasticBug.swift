/// A bug that tests inject, to show that the elastic swarm detects bugs of that kind.
package enum InjectedElasticBug: String, Sendable, Hashable, CaseIterable {
    /// A draining server still receives requests.
    case drainedServes
    /// A scaler decides within its cooldown.
    case noCooldown
    /// A partition is assigned to another node while its owner still serves it.
    case twoOwners
    /// A request that waits too long for a connection never gets an answer.
    case requestForgotten
    /// A pool opens one connection more than its maximum.
    case poolOverfilled
    /// A commit is acknowledged before its standbys have it.
    case commitUnconfirmed
    /// A replica has writes that its primary lacks.
    case replicaAhead
    /// A fenced primary still accepts writes.
    case fenceIgnored
}
