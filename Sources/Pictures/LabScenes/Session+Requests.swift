import CloudPlatform
package import LabEngine
import LabSandbox
import Scenes
import TrafficModel

extension Session {
    /// Whether the learner can open the scene `requests` beside the step's own. Its spans would reveal a hidden cause.
    package var offersRequests: Bool {
        (!hidesCase || knowsCause) && !RequestsScene.subjects(in: state.sandbox).isEmpty
    }

    var ownTimeouts: Set<TracedLimit.Setting> {
        state.sandbox.platform.timeoutSettings.subtracting(stepStartSandbox.platform.timeoutSettings)
    }
}
