import LabEngine
import LabFormat
import LabShell
import ShellSyntax
import Wording

/// A branch of advice, or a field that its condition reads.
struct AdvicePart: Sendable, Hashable {
    /// The branch's line in the lab's file.
    let line: Int
    var field: String?
}

/// Examines a step's advice at its start, and after each wrong answer and each choice of its controls.
struct AdviceTest {
    private struct Situation {
        let name: String
        let line: Int
        let play: (inout Session) -> Void
    }

    let proof: StepProof

    private var step: StepPlan { proof.step }

    private var situations: [Situation] {
        let wrongs = step.wrongs.map { route in
            Situation(name: route.name, line: route.line) { $0.playEach(step.moves(route)) }
        }
        return [Situation(name: "untouched", line: step.line) { _ in }] + wrongs + choices
    }

    /// Each option of a choice and both ends of a slider, with the other controls at their `solution`.
    private var choices: [Situation] {
        guard let block = step.controls else { return [] }
        let grid = ControlGrid(block)
        let points = block.controls.indices.flatMap { grid.variations(of: grid.solution, along: $0) }
        return points.filter { $0 != grid.solution }.map { point in
            let input = grid.settings(at: point).input
            return Situation(name: input.line(), line: block.line) { session in
                session = session.beforeControls
                _ = session.handle(input)
            }
        }
    }

    private func session(in situation: Situation) -> Session {
        var session = proof.entry
        situation.play(&session)
        session.forgetScenarioChanges()
        return session
    }

    /// The advice in each situation, and then every branch, of which `settle` keeps those that nothing reached.
    func listing() -> [ProofResult] {
        guard !step.checks.isEmpty else { return [] }
        let shown = situations.map { situation in
            let verdicts = session(in: situation).verdictsWithAdvice.prefix(step.checks.count)
            var result = proof.result(.advice, situation.name, line: situation.line, failure: nil)
            result.advice = verdicts.filter { !$0.holds }.flatMap { verdict in
                let texts = proof.advice(in: verdict)
                return (texts.isEmpty ? ["(no advice)"] : texts).map { "\(verdict.title): \($0)" }
            }
            result.reachedAdvice = zip(step.checks, verdicts).flatMap { check, verdict in
                verdict.reasons.compactMap(\.adviceLine).map { AdvicePart(line: check.line + $0) }
            }
            return result
        }
        return shown + step.checks.flatMap(branches)
    }

    private func branches(of check: CheckPlan) -> [ProofResult] {
        check.script.assertions.flatMap(\.advice).map { advice in
            var result = proof.result(.advice, "not reached", line: check.line + advice.line, failure: nil)
            result.advice = ["\(check.title): \(advice.text(in: check.script.source))"]
            result.unreachedAdvice = AdvicePart(line: result.line)
            return result
        }
    }

    /// Warns of each field that a condition did not find. Since fields can be optional, `settle` keeps only the warnings
    /// for those that it found in no situation.
    func missingFields(solvedAt end: Session) -> [ProofResult] {
        var pending = step.checks.map(\.fieldsOfConditions)
        guard !pending.allSatisfy(\.isEmpty) else { return [] }
        var results = [proof.result(.advice, "the fields in conditions", line: step.line, failure: nil)]
        let solved = Situation(name: "solution", line: step.line) { $0 = end }
        for situation in [solved] + situations where !pending.allSatisfy(\.isEmpty) {
            let evaluator = session(in: situation).evaluator
            for (index, check) in step.checks.enumerated() where !pending[index].isEmpty {
                let reads = evaluator.fieldReads(of: check)
                for part in pending[index] {
                    guard let field = part.field, let read = reads[part.line - check.line] else { continue }
                    if read.found.contains(field) {
                        results[0].reachedAdvice.append(part)
                        pending[index].removeAll { $0 == part }
                    } else if let others = read.missing[field] {
                        results.append(warning(of: field, among: others, at: part, in: check))
                    }
                }
            }
        }
        return results
    }

    private func warning(of field: String, among others: [String], at part: AdvicePart, in check: CheckPlan)
        -> ProofResult
    {
        var result = proof.result(.advice, check.title, line: part.line, failure: nil)
        result.unreachedAdvice = part
        result.noteLine = check.noteLine(for: .advice)
        result.warning =
            "This condition reads `\(field)`, which its object does not have. "
            + (nearest(field, in: others).map { "Did you mean `\($0)`? " } ?? "")
            + "If the field is optional, add a wrong answer that has it, or `// advice ok: reason`."
        return result
    }

    /// Removes the findings about advice that any situation of any case has reached, and repeated ones.
    static func settle(_ results: [ProofResult]) -> [ProofResult] {
        var settled = Set(results.flatMap(\.reachedAdvice))
        return results.filter { $0.unreachedAdvice.map { settled.insert($0).inserted } ?? true }
    }
}

extension CheckPlan {
    fileprivate var fieldsOfConditions: [AdvicePart] {
        script.assertions.flatMap(\.advice).flatMap { advice in
            (advice.condition?.expression.fieldNames ?? []).map { AdvicePart(line: line + advice.line, field: $0) }
        }
    }
}

extension Expression {
    /// The names after a dot, except those of methods that are called.
    fileprivate var fieldNames: [String] {
        switch kind {
        case .member(let base, let name, _, _): base.fieldNames + [name]
        case .call(let callee, let arguments, _): (callee.parts + arguments.map(\.expression)).flatMap(\.fieldNames)
        default: parts.flatMap(\.fieldNames)
        }
    }
}
