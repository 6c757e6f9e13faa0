import LabEngine
import Wording

extension Attempt {
    /// What a learner has to know about an attempt that is resumed.
    package var notices: [String] {
        var lines: [String] = []
        if isUpgraded, case let steps = session.divergedSteps.map(String.init), !steps.isEmpty {
            lines.append(
                "Since the upgrade to ShardLab \(Release.version), your inputs in \(inflected("step", for: steps.count)) \(listed(steps)) give a different result. You keep your points, but the sandbox may differ from how you left it."
            )
        }
        switch change {
        case .adopted:
            lines.append("The lab has changed since you started. Your work so far carries over to the new edition.")
        case .keptOld where editionOffer != nil: break
        case .keptOld where needsRegrade:
            lines.append(
                "The lab has changed since you started. You will continue with the old edition in this attempt. A new attempt uses the new edition."
            )
        case .keptOld:
            lines.append(
                "The lab has changed since you started, and your work so far gives different results in the new edition. You will continue with the old edition; your instructor may need it to verify your work. A new attempt uses the new edition."
            )
        case .rehashed, nil: break
        }
        return lines
    }
}
