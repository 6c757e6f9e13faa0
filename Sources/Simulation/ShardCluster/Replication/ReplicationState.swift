import SimKernel

/// A member's replication progress; only used while its set is disturbed.
package struct ReplicationState: Sendable, Hashable {
    /// The commit point, as far as this member knows.
    package internal(set) var committed = OpTime.none
    /// Stopped, as by the server's fail point stopReplProducer.
    package internal(set) var isHalted = false
    /// On a primary: the last entry that each member has reported.
    var known: [OpTime] = []
    /// The number of the latest batch, so that an abandoned one is not applied.
    var batch: UInt16 = 0
    /// The batch that is being fetched.
    var fetching: Fetch?
    /// A journal flush is due.
    var isFlushing = false

    struct Fetch: Sendable, Hashable {
        let source: Int
        let end: OpTime
        /// The time to fetch and apply it.
        let duration: Micros
    }

    func known(of member: Int) -> OpTime { member < known.count ? known[member] : .none }
}
