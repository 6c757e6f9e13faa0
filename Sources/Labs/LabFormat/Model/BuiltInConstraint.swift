package import Signatures

/// A constraint that the engine evaluates, and a lab only names.
package enum BuiltInConstraint: Sendable, Hashable {
    /// The lab's documents are fixed.
    case documents
    /// A risk that the step or the whole lab rejects.
    case risk(RiskKind, isStrict: Bool, isOfStep: Bool)

    /// In `rejects`, it stands for `RiskKind.harms`. The risks that the whole lab rejects share a verdict with this id
    /// while all of them hold.
    package static let harmID: String = "harm"
    package static let harmTitle: String = "The cluster is not harmed"

    /// The id of its verdict, by which `fails=` names it.
    package var id: String {
        switch self {
        case .documents: ScenarioEntry.documents
        case .risk(let kind, _, _): kind.rawValue
        }
    }

    package var title: String {
        switch self {
        case .documents: "The lab's documents are kept"
        case .risk(let kind, let isStrict, _): kind.constraintTitle(isStrict: isStrict)
        }
    }

    /// Whether it is one of the risks that share a verdict.
    package var isHarm: Bool { if case .risk(_, _, isOfStep: false) = self { true } else { false } }
}

extension Lab {
    /// Documents are protected for as long as a check or a goal may depend on them.
    package func builtInConstraints(of step: Step) -> [BuiltInConstraint] {
        let risks = (step.rejectedRisks + inheritedRisks(of: step)).map {
            BuiltInConstraint.risk($0, isStrict: legacy.hasStrictRisks, isOfStep: step.rejectedRisks.contains($0))
        }
        guard fixesDocuments, !step.allowed.contains(where: { $0.name == ScenarioEntry.documents }),
            steps.contains(where: { $0.line >= step.line && $0.gradesSandbox })
        else { return risks }
        return [.documents] + risks
    }

    /// The risks that a step rejects because the whole lab does.
    package func inheritedRisks(of step: Step) -> [RiskKind] {
        guard step.gradesSandbox else { return [] }
        return rejectedRisks.filter { step.acceptedRisks[$0] == nil && !step.rejectedRisks.contains($0) }
    }
}

extension Step {
    fileprivate var gradesSandbox: Bool { !checks.isEmpty || !goals.isEmpty }
}
