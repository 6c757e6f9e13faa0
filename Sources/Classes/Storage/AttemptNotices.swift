import LabEngine

extension Attempt {
    /// What a learner has to know about an attempt that is resumed.
    package var notices: [String] {
        var lines: [String] = []
        let kept = session.unreplayedSteps.map { "\($0.step)" }
        if let offer = replayed, !kept.isEmpty {
            lines.append(
                "Some sandbox rules have changed since you started. Step \(kept.joined(separator: ", ")) would no longer pass, but still counts as passed. Verifying it requires \(Release.name(withBehaviour: offer.recorded)). \(Release.versionHint)"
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
