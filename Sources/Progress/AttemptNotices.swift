import LabEngine

extension Attempt {
    /// What a learner has to know about an attempt that is resumed.
    package var notices: [String] {
        var lines: [String] = []
        let kept = session.unreplayedSteps.map { "\($0.step)" }
        if let offer = replayed, !kept.isEmpty {
            lines.append(
                "Some rules of the sandbox have changed since you began. Step \(kept.joined(separator: ", ")) would not pass like this any more; it stays passed. Verifying it needs \(Release.name(withBehaviour: offer.recorded)). \(Release.versionHint)"
            )
        }
        switch change {
        case .adopted:
            lines.append("The lab has changed since you began. Your work so far counts in the lab as it is now.")
        case .keptOld:
            lines.append(
                "The lab has changed since you began, and your work so far leads to other results in it. You continue with the lab as it was then; your instructor may need that edition to verify it."
            )
        case .rehashed, nil: break
        }
        return lines
    }
}
