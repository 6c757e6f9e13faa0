package import BSON
import CloudPlatform
package import LabSandbox
import LabShell
import ShardCluster
package import SimKernel

/// Evaluations run on copies, so that they change nothing.
extension SessionState {
    /// Evaluates the lab's checks and expressions, without the learner's shell variables.
    ///
    /// - Parameter other: A sandbox to use instead of this state's, such as a frame of a playback.
    package func evaluator(_ stepStart: SessionState, in other: CopyOnWrite<Sandbox>? = nil) -> CheckEvaluator {
        CheckEvaluator(
            shell: checkerBox, sandbox: other ?? sandboxBox, start: stepStart.sandboxBox,
            knowsCause: historyBox.value.knowsCause)
    }

    /// The value of a lab's expression that may use the learner's variables; nil if it fails.
    package func value(ofLearner expression: String) -> BSONValue? {
        var box: CopyOnWrite<Shell> = shellBox
        box.value.runsLabCode = true
        return CheckEvaluator(shell: box, sandbox: sandboxBox, start: sandboxBox).value(expression)
    }

    /// What commands have changed since an earlier state, in words; nil if they only read or let time pass.
    package func changes(since earlier: SessionState) -> String? {
        guard shell.calls != earlier.shell.calls else { return nil }
        var parts: [String] = []
        if sandbox.cluster.contentsHash() != earlier.sandbox.cluster.contentsHash() { parts.append("the cluster") }
        if sandbox.platform.contentsHash() != earlier.sandbox.platform.contentsHash() {
            parts.append("the services around the cluster")
        }
        // The hashes leave out users, indexes and some settings.
        if parts.isEmpty, shell.calls.writes != earlier.shell.calls.writes { return "the sandbox" }
        return parts.isEmpty ? nil : parts.joined(separator: " and ")
    }
}
