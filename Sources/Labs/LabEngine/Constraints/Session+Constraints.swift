import BSON
import LabFormat
import LabSandbox
import LabShell
import ShardCluster
import Signatures
import Wording

/// While a constraint is broken, the step's checks and goals earn nothing.
extension Session {
    private static let maxListedLosses: Int = 3
    private static let maxUndoAttempts: Int = 5

    /// The verdicts on `documents: fixed` and on the risks that the step rejects.
    ///
    /// - Parameter explainsRisks: A risk may last only until the learner's next command, so its advice can wait.
    package func builtInVerdicts(explainsRisks: Bool = true) -> [Verdict] {
        let risks = step.rejectsRisks ? rejectedRisks : []
        var verdicts: [Verdict] = step.builtInConstraints.compactMap { constraint in
            var reasons: [Reason] = []
            switch constraint {
            case .documents:
                reasons = self.reasons(for: documentLosses)
                guard !reasons.isEmpty || step.listsConstraints else { return nil }
            case .risk(let kind, _, _):
                // A risk's figures could reveal the case.
                reasons = risks.filter { $0.id == kind.rawValue }.map {
                    Reason(message: ProseLiteral.quoted(plan.lab.hidesCases ? kind.definition.advice : $0.message))
                }
                guard !reasons.isEmpty || !constraint.isHarm else { return nil }
            }
            var verdict = Verdict(.constraint, constraint.title, reasons.isEmpty ? .holds : .fails, points: 0, of: 0)
            verdict.id = constraint.id
            verdict.problem = reasons.first?.message.flatMap { FirstSentence.of(plan.values.plain($0)) }
            if constraint == .documents || explainsRisks { verdict.reasons = reasons }
            return verdict
        }
        let harms = step.builtInConstraints.filter(\.isHarm).map(\.id)
        if step.listsConstraints, !harms.isEmpty, !verdicts.contains(where: { harms.contains($0.id) }) {
            verdicts.append(Verdict(.constraint, BuiltInConstraint.harmTitle, .holds, points: 0, of: 0))
            verdicts[verdicts.count - 1].id = BuiltInConstraint.harmID
        }
        return verdicts
    }

    /// The lab's documents that the step protects, and that are gone or changed.
    var documentLosses: [DocumentGuard.Loss] {
        step.protectsDocuments ? state.documents.losses(in: state.sandbox.cluster) : []
    }

    /// Compares the documents after an input, so that the learner hears of a loss at once. A check compares them anyway.
    mutating func watchDocuments() {
        guard fillsExplanations, step.protectsDocuments else { return }
        var documents = state.documents
        documents.update(in: state.sandbox.cluster)
        state.documents = documents
    }

    func lostDocuments(since before: SessionState) -> [Effect] {
        guard before.documents.losses.isEmpty, !state.documents.losses.isEmpty else { return [] }
        return [.broken(title: BuiltInConstraint.documents.title, reasons: reasons(for: state.documents.losses))]
    }

    /// The next step would protect only the documents that are left.
    var refusalToLeaveLostDocuments: Refusal? {
        guard plan.steps[(current + 1)...].contains(where: \.protectsDocuments),
            !records[current].continuesFromReference, let loss = documentLosses.first
        else { return nil }
        return Refusal(
            "\(plan.values.plain(sentence(for: loss))) Later steps need the lab's documents.",
            remedy: .restoreConstraint(inputs: inputsToUndo(for: BuiltInConstraint.documents.id)))
    }

    /// Nothing in the next step could undo what has broken one of its constraints here.
    ///
    /// - Parameter next: This session after it has entered the next step.
    func refusalOfDeadEnd(_ next: Session) -> Refusal? {
        guard !records[current].continuesFromReference, let broken = next.firstBrokenCheck else { return nil }
        func canContinue(from state: SessionState) -> Bool {
            var session = self
            session.state = state
            return (try? session.enter(current + 1)) != nil && session.firstBrokenCheck == nil
        }
        // Each attempt runs the next step's setup.
        var attempts = 0
        let inputs = undoHistory.distance { state in
            attempts += 1
            return attempts <= Self.maxUndoAttempts && canContinue(from: state)
        }
        guard inputs != nil || canContinue(from: stepStart) else { return nil }
        return Refusal(
            "Step \(stepNumber + 1) would start with a broken constraint: \(plan.values.plain(broken.title)).",
            remedy: .restoreConstraint(inputs: inputs))
    }

    private var firstBrokenCheck: CheckPlan? {
        step.checks.first { $0.isConstraint && !verdict($0, explains: false).holds }
    }

    /// How many inputs to undo until a broken constraint holds; nil unless it is watched after every input.
    package func inputsToUndo(for id: String) -> Int? {
        if id == BuiltInConstraint.documents.id {
            return state.documents.losses.isEmpty ? nil : undoHistory.distance { $0.documents.losses.isEmpty }
        }
        guard let (_, check) = zip(1..., step.checks).first(where: { "check-\($0.0)" == id }), check.kind == .keep
        else { return nil }
        return undoHistory.distance { $0.invariants.reasons(of: check.title).isEmpty }
    }

    private func reasons(for losses: [DocumentGuard.Loss]) -> [Reason] {
        losses.prefix(Self.maxListedLosses).map { Reason(message: sentence(for: $0)) }
    }

    /// "3 documents of `shop.orders` are missing, such as the one with the `_id` 17."
    private func sentence(for loss: DocumentGuard.Loss) -> String {
        var collection = "`\(ProseLiteral.quoted(loss.place.namespace.text))`"
        if let set = loss.place.set {
            collection += " on `\(ProseLiteral.quoted(stepStart.sandbox.cluster[set].name))`"
        }
        let verb = loss.count == 1 ? "has" : "have"
        let outcome = loss.damage == .delete ? "been lost" : "been changed"
        let sentence = "\(counted(loss.count, "document")) of \(collection) \(verb) \(outcome)"
        guard let id = loss.example else { return sentence + "." }
        let example = "`\(ProseLiteral.quoted(ResultTable.text(.document(["_id": id])).abridged(maxBytes: 80)))`"
        return sentence + (loss.count == 1 ? ": \(example)." : ", such as \(example).")
    }
}

extension StepPlan {
    package var protectsDocuments: Bool { builtInConstraints.contains(.documents) }
    var rejectsRisks: Bool { builtInConstraints.contains { $0 != .documents } }

    /// Like the scenario, the documents and the cluster are protected in the whole lab, so they are listed only beside
    /// other constraints, or after damage.
    var listsConstraints: Bool {
        builtInConstraints.contains { $0 != .documents && !$0.isHarm } || checks.contains(where: \.isConstraint)
    }

    /// The titles of the constraints that the step lists, as Markdown.
    package var constraintTitles: [String] {
        guard listsConstraints else { return [] }
        let harm = builtInConstraints.contains(where: \.isHarm) ? [BuiltInConstraint.harmTitle] : []
        return checks.filter(\.isConstraint).map(\.title) + builtInConstraints.filter { !$0.isHarm }.map(\.title) + harm
    }

    /// The checks that say what to achieve.
    package var taskChecks: [CheckPlan] { checks.filter { !$0.isConstraint } }
}

extension [Verdict] {
    package var constraints: [Verdict] { filter { $0.part == .constraint } }
    package var brokenConstraints: [Verdict] { constraints.filter { !$0.holds } }

    /// The first broken constraint, or else the first broken `keep`.
    package var firstBrokenRule: Verdict? { brokenConstraints.first ?? first { $0.part == .keep && !$0.holds } }

    /// A broken constraint costs the checks their points, but does not make them fail.
    mutating func withholdPointsIfConstraintIsBroken() {
        guard !brokenConstraints.isEmpty else { return }
        for index in indices { self[index].points = 0 }
    }
}
