import LabSandbox
import LabShell
import PlatformCore
import SimKernel

extension Session {
    /// Leaves the outages that the lab has caused out of the review. A server can shut down long after the command,
    /// so an outage that begins during a wait is attributed to whoever changed the sandbox last.
    ///
    /// - Parameter isLabCommand: Whether the input was a shown command or a try.
    mutating func attributeOutages(since before: SessionState, isLabCommand: Bool) {
        let calls = state.shell.calls
        let earlier = before.shell.calls
        var isOwn = state.historyBox.value.isLastChangeOwn
        if !wroteOnlyDocuments(since: before) {
            isOwn = !isLabCommand && calls.labWrites == earlier.labWrites
            // A command such as `rs.status()` counts as a possible write.
            if calls.writes != earlier.writes { state.historyBox.value.isLastChangeOwn = isOwn }
        }
        guard !isOwn, case let causes = state.sandbox.outageCauses, !causes.isEmpty else { return }
        let added = Set(causes.map(\.id)).subtracting(before.sandbox.outageCauses.map(\.id))
        state.historyBox.value.labRiskCauses.formUnion(added)
    }
}
