import LabEngine
import LabFormat

/// Tests of what a solved step shows: its pictures, and the values in its `passed` block.
extension StepProof {
    func display(after end: Session) -> [ProofResult] {
        pictures(after: end) + values(after: end) + alertValues(after: end) + captionValues(after: end)
    }

    private func pictures(after end: Session) -> [ProofResult] {
        let blocks = (step.number == 1 ? entry.plan.lab.introPictures : []) + step.allPictures
        return blocks.map { block in
            result(.picture, entry.plan.replaced(block.title), line: block.line, failure: end.problem(with: block))
        }
    }

    private func values(after end: Session) -> [ProofResult] {
        (block?.closingTexts ?? []).flatMap { text in
            end.evaluator.filled(text.markdown).failures.map { failure in
                result(.value, failure.expression, line: text.line + failure.lineOffset, failure: failure.error.message)
            }
        }
    }

    private func captionValues(after end: Session) -> [ProofResult] {
        guard let caption = step.caption else { return [] }
        let failures = [entry, end].map { $0.evaluator.filled(caption.name).failures }.first { !$0.isEmpty }
        return (failures ?? []).map {
            result(.value, $0.expression, line: caption.position.line, failure: $0.error.message)
        }
    }

    private func alertValues(after end: Session) -> [ProofResult] {
        guard let alert = step.alert else { return [] }
        var start: Session = end
        start.restoreStateOfStepStart()
        return start.evaluator.filled(alert.markdown).failures.map { failure in
            result(.value, failure.expression, line: alert.line + failure.lineOffset, failure: failure.error.message)
        }
    }
}

extension ProofResult {
    package var asWarning: ProofResult {
        var result = self
        (result.warning, result.failure) = (failure, nil)
        return result
    }
}
