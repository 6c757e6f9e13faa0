package import BSON
import LabFormat
import LabSandbox
import LabShell
package import ShardCluster

/// Changes that the journal does not record. The test of a lab makes them on copies, which it then discards.
extension Session {
    /// Runs a command directly on the member that holds a collection.
    package mutating func damage(_ place: CollectionPlace, with command: BSONDocument) {
        let cluster = state.sandbox.cluster
        let host = cluster.current(place).set.map { cluster[$0].replicaSet.members[cluster[$0].acting].host }
        _ = state.sandbox.run(command, database: place.namespace.database, on: host)
    }

    package mutating func restoreStateOfStepStart() { state = stepStart }

    /// Replaces the step's invariants.
    package mutating func monitor(only keep: CheckPlan) { state.invariants = InvariantMonitor([keep]) }

    /// Counts the changes that the step allows as changes of the scenario.
    package mutating func fixAllowedChanges() {
        let fixed = step.fixed + step.allowed
        state.shell.scenario?.fixed = fixed
        state.shell.scenario?.allowed = []
    }

    package mutating func remove(variables names: Set<String>) { state.shell.remove(variables: names) }
}

extension SessionState {
    /// Lets the shell show what causes a case.
    package mutating func revealCause() { shell.hidesCause = false }
}
