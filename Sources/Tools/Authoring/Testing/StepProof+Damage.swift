import BSON
import LabEngine
import LabFormat
import LabSandbox
import LabShell
import ShardCluster
import Signatures

/// Tests that a step pays for no damage, and that its own commands and loads cause none.
extension StepProof {
    /// Longer than the interval of the TTL monitor.
    private static let idleWait: Input = .command(#"wait("2m")"#)

    /// Neither the shown commands with the default try, nor the passing of time may break a default constraint.
    func keptDocuments() -> [ProofResult] {
        let protectsDocuments = step.protectsDocuments && !entry.state.documents.collections.isEmpty
        guard protectsDocuments || step.builtInConstraints.contains(where: \.isHarm) else { return [] }
        let runs = [("the shown commands", shownInputs), ("waiting", [Self.idleWait])]
        return runs.filter { !$0.1.isEmpty }.map { subject, inputs in
            var session = entry
            session.playEach(step.quizzes.filter(\.predict).map(Move.answer))
            for input in inputs { _ = session.perform(input) }
            return result(.documents, subject, line: step.line, failure: session.damageFailure)
        }
    }

    /// Warns if the first solution earns full points with one piece of damage, and the review does not mention it.
    ///
    /// - Parameter end: The state after that solution.
    func damagedSolutions(solvedAt end: Session) -> [ProofResult] {
        guard !step.checks.isEmpty, step.points > 0, end.hasPassed(step: step.number) else { return [] }
        guard !entry.plan.lab.fixesDocuments else { return [] }
        let remedy = "Remove `documents: open` from the front matter."
        for collection in entry.state.documents.collections {
            let name = collection.place.namespace
            let target = BSONValue.string(name.collection)
            var start = entry
            start.damage(collection.place, with: ["drop": target])
            var runs = [("dropping \(name) first", StepProof(entry: start).solution(routes[0]).end)]
            if let document = collection.sample, let id = document["_id"] {
                var deleted = end
                deleted.damage(
                    collection.place, with: ["delete": target, "deletes": [["q": ["_id": id], "limit": 0]]])
                runs.append(("deleting a document of \(name)", deleted))
                if let field = Array(document).last?.key, field != "_id" {
                    let update: BSONValue = ["q": ["_id": id], "u": ["$set": .document([field: 0])], "multi": true]
                    var changed = end
                    changed.damage(collection.place, with: ["update": target, "updates": [update]])
                    runs.append(("overwriting the field \(field) in a document of \(name)", changed))
                }
            } else if !collection.hasGeneratedDocuments {
                continue
            }
            // One warning is enough, because all have the same remedy.
            for (subject, session) in runs
            where !session.state.documents.losses(in: session.state.sandbox.cluster).isEmpty
                && goesUnnoticed(in: session, solvedAt: end)
            {
                return [warning(about: subject, remedy: remedy)]
            }
        }
        return []
    }

    /// Whether the review has no further risk, and a check would find what it finds after the solution.
    private func goesUnnoticed(in damaged: Session, solvedAt end: Session) -> Bool {
        let known = end.risksOfStep.filter { $0.accepted == nil }.map(\.id)
        guard damaged.risksOfStep.allSatisfy({ known.contains($0.id) }) else { return false }
        let verdicts = damaged.evaluateParts(explains: false)
        return verdicts.allSatisfy { $0.holds || $0.part == .goal }
            && verdicts.reduce(0) { $0 + $1.points } >= end.points(ofStep: step.number).points
    }

    private func warning(about subject: String, remedy: String) -> ProofResult {
        result(.damage, subject, line: step.line, failure: "The solution still earns full points. \(remedy)").asWarning
    }
}
