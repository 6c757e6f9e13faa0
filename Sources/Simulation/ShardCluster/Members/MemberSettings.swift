package import BSON

/// The fields of `members[n]` in a replica set's configuration, without `_id` and `host`.
package struct MemberSettings: Sendable, Hashable {
    /// Votes and stores nothing.
    package var arbiterOnly = false
    package var buildIndexes = true
    /// Left out of hello, so that clients send it no reads.
    package var hidden = false
    /// 0 to 1000; a member of priority 0 never becomes primary.
    package var priority: Double = 1
    package var tags: BSONDocument = [:]
    /// How far the member stays behind the primary.
    package var secondaryDelaySecs: Int64 = 0
    /// 0 or 1.
    package var votes = 1

    package init() {}
}
