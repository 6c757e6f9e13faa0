/// The client-side state for the shell's cluster, as a driver keeps it.
///
/// `fork` and `start` work on a copy of the cluster and restore all of this afterwards. State that must outlive the
/// copy belongs in `ShellState`: variables may refer to new objects, and an ObjectId must not be generated twice.
struct ClientState: Sendable {
    /// The current database; `use` changes it.
    var database: String
    /// Where `db` and `rs` send their commands; `db = connect(...)` changes it.
    var connection = Connection()
    /// The options of connections that a setter, such as `setReadPref`, has changed.
    var settings: [Connection.Identity: ConnectionOptions] = [:]
    /// How many connections were opened.
    var connectionCount = 0
    /// Sessions that were started explicitly. Objects refer to them by position.
    var sessions: [ClientSession] = []
    /// Makes writes outside of sessions retryable; started with the first such write.
    var implicitSession: ClientSession?
    /// The cursor that `it` continues.
    var iterated: Reference?
    var listeners = Listeners()
    var calls = CallCounts()
    var terminal = HostTerminal()
    var docker = DockerState()
    /// Nil unless the lab fixes its scenario.
    var scenario: ScenarioWatch?
    /// Nil unless the step has an exercise with `test=`.
    var test: ExerciseTest?

    /// The state from before a copy of the cluster was used. Variables may still refer to sessions that were started on the
    /// copy, so these stay in the list as ended.
    func restored(after copy: ClientState) -> ClientState {
        var restored = self
        restored.connectionCount = copy.connectionCount
        for var session in copy.sessions.dropFirst(sessions.count) {
            session.isEnded = true
            restored.sessions.append(session)
        }
        return restored
    }
}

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
    /// The writes and possible writes that the lab's own code made, except for those of documents.
    package private(set) var labWrites = 0

    mutating func begin(_ effect: Method.Effect) {
        if effect != .computes, effect != .reads { attempts += 1 }
    }

    /// Counts a call that has succeeded.
    mutating func count(_ effect: Method.Effect) {
        begin(effect)
        finish(effect)
    }

    mutating func finish(_ effect: Method.Effect, isLabWrite: Bool = false) {
        if effect == .writes { writes += 1 }
        if effect == .readsOrWrites { possibleWrites += 1 }
        if isLabWrite { labWrites += 1 }
    }
}
