import LabFormat
import LabSandbox
import LabShell
import PlatformCore
import ShardCluster
import Signatures
import SimKernel

/// A risk in the review of a passed step.
package struct ReviewedRisk: Sendable, Hashable, Encodable {
    package static let heading: String = "Before you do this at work"
    package static let acceptedLabel: String = "Accepted here:"
    static let maxCount: Int = 3

    package let id: String
    package let subject: String
    /// Plain text.
    package let message: String
    /// The step's reason for accepting the risk, in Markdown.
    package let accepted: String?
    /// See `Risk.host`.
    let host: String?

    private enum CodingKeys: CodingKey {
        case id, subject, message, accepted
    }
}

extension Session {
    /// The risks that the learner brought in during the step, then those that it accepts. Each kind appears once.
    package var risksOfStep: [ReviewedRisk] { risks(among: RiskKind.allCases) }

    var rejectedRisks: [ReviewedRisk] {
        risks(among: step.builtInConstraints.compactMap { RiskKind(rawValue: $0.id) })
    }

    private func risks(among wanted: [RiskKind]) -> [ReviewedRisk] {
        let accepted = plan.lab.steps.first { $0.line == step.line }?.acceptedRisks ?? [:]
        let labCauses = state.historyBox.value.labRiskCauses
        let causes = state.sandbox.riskCauses.filter { cause in
            guard wanted.contains(cause.id.kind) else { return false }
            if accepted[cause.id.kind] != nil || cause.id.kind == .weakWriteConcern && hasOwnWeakWrite { return true }
            return cause.id.kind == .noHeadroom ? hasMeasuredOwnChange : !labCauses.contains { $0.covers(cause.id) }
        }
        var kinds = Set<RiskKind>()
        let risks = causes.risks.filter { kinds.insert($0.kind).inserted }.map {
            ReviewedRisk(
                id: $0.kind.rawValue, subject: $0.subject, message: $0.message, accepted: accepted[$0.kind],
                host: $0.host)
        }
        return risks.filter { $0.accepted == nil } + risks.filter { $0.accepted != nil }
    }

    private var hasOwnWeakWrite: Bool {
        weakWrites(since: stepStart) > state.historyBox.value.labWeakWrites
    }

    func weakWrites(since earlier: SessionState) -> Int {
        state.sandbox.cluster.riskHistory.weakWriteCount - earlier.sandbox.cluster.riskHistory.weakWriteCount
    }

    /// An overload that the learner has only looked at is the lab's, and may be the subject of the next step. Right after
    /// a change, the metrics do not show its effect yet.
    private var hasMeasuredOwnChange: Bool {
        guard !step.checks.isEmpty, let change = state.historyBox.value.lastOwnChange else { return false }
        return state.now - change >= 2 * MetricStore.interval
    }

    /// Such an input is no remedy for an overload, so the metrics before it still count.
    func wroteOnlyDocuments(since before: SessionState) -> Bool {
        func otherWrites(_ state: SessionState) -> Int {
            state.shell.calls.writes + state.shell.calls.possibleWrites
                - state.sandbox.cluster.riskHistory.documentWrites
        }
        return otherWrites(state) <= otherWrites(before)
    }

    /// Attributes a command that has just run to the lab or to the learner.
    mutating func noteForReview(_ spelling: CommandSpelling, since before: SessionState, mayHaveWritten: Bool) {
        if step.commands.contains(where: { $0.blanks.isEmpty && spelling.matches($0) }) {
            let added = Set(state.sandbox.riskCauses.map(\.id)).subtracting(before.sandbox.riskCauses.map(\.id))
            state.historyBox.value.labRiskCauses.formUnion(added)
        } else if mayHaveWritten, state.historyBox.value.lastOwnChange == nil || !wroteOnlyDocuments(since: before) {
            state.historyBox.value.lastOwnChange = before.now
        }
    }
}
