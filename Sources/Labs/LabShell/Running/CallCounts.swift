/// Counts a shell's calls of methods that may write or wait.
///
/// Comparing sandboxes can't tell a read from a write: loads and replication continue while a read is answered.
package struct CallCounts: Sendable, Hashable {
    /// Calls that may write or wait, including those that failed.
    package private(set) var attempts = 0
    /// Successful calls of methods that write.
    package private(set) var writes = 0
    /// Successful calls whose arguments decide whether they write, such as `runCommand`.
    package private(set) var possibleWrites = 0

    mutating func begin(_ effect: Method.Effect) {
        if effect != .computes, effect != .reads { attempts += 1 }
    }

    mutating func finish(_ effect: Method.Effect) {
        if effect == .writes { writes += 1 }
        if effect == .readsOrWrites { possibleWrites += 1 }
    }
}
