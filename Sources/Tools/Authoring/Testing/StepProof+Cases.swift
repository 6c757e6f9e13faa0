import BSON
import LabEngine
import LabFormat
import LabShell
import ShellSyntax
import SimKernel

/// Tests that a learner can find out their case, and has to.
extension StepProof {
    /// At the start of the lab, the learner's own shell must find this case's observation true and the others false.
    func observations() -> [ProofResult] {
        guard step.number == 1 else { return [] }
        return entry.plan.lab.cases.compactMap { labCase in
            labCase.observation.map {
                result(.observation, labCase.id, line: $0.line, failure: problem(observing: $0, of: labCase))
            }
        }
    }

    private func problem(observing observation: Excerpt, of labCase: LabCase) -> String? {
        var sandbox = entry.state.sandbox
        var shell = entry.state.shell
        let source: String = "(\(entry.plan.values.shell(observation.text))\n)"
        let outcome: ShellResult = shell.run(source, on: &sandbox, start: entry.state.sandbox)
        if shell.calls.attempts != entry.state.shell.calls.attempts {
            return "It writes or waits. Use only commands that read."
        }
        if let error = outcome.error {
            return "It fails in the learner's shell, which does not have the names that setups declare: \(error.text)"
        }
        guard case .bool(let holds)? = outcome.value else { return "Its value is not true or false. Compare it." }
        guard holds != (labCase.id == entry.plan.labCase?.id) else { return nil }
        return holds
            ? "It is also true in this case. Observe something that only `\(labCase.id)` shows."
            : "It is false in its own case. Let the setup wait until the cause shows, or observe something else."
    }

    /// In a step whose solutions depend on the case, neither waiting nor another case's solution may pass, and all of
    /// them together must not earn full points.
    ///
    /// - Parameter end: The state after the first solution, which tells how long to wait.
    func remedies(solvedAt end: Session) -> [ProofResult] {
        let solutions: [SolutionBlock] = entry.plan.lab.steps.first { $0.line == step.line }?.solutions ?? []
        guard let own = step.solutions.first, solutions.contains(where: { !$0.cases.isEmpty }) else { return [] }
        var results: [ProofResult] = [waiting(until: end.state.now)]
        var covered: Set<String> = []
        var together: [SolutionBlock] = []
        for solution in solutions where block?.solutions.contains(solution) == false {
            let ids: [String] = solution.cases.map(\.name)
            let failure: String =
                "It passes this case too. Make the checks tell the cases apart, or add `case=\(entry.plan.labCase?.id ?? "")` to it."
            let name = solution.name ?? ids.joined(separator: ", ")
            let other =
                own.isFileText
                ? Route(fileText: solution.source.text, values: entry.plan.values, line: solution.line)
                : route(commands(of: solution))
            results.append(mustFail(other, .otherCase, name, line: solution.line, failure))
            // The texts of a file cannot be combined.
            guard !own.isFileText, !covered.isSuperset(of: ids) else { continue }
            covered.formUnion(ids)
            together.append(solution)
        }
        guard !covered.isEmpty else { return results }
        let passes = outcome(of: route(together.flatMap(changes) + own.commands)).points == step.points
        let failure: String? =
            passes && passesOtherCases(together + (own.isOwn ? [] : block?.solutions.prefix(1) ?? []))
            ? "The solutions of all cases together earn full points, so learners need not choose. Add a check or goal for what a needless change costs."
            : nil
        return results + [result(.allRemedies, "the solutions of all cases", line: step.line, failure: failure)]
    }

    /// Whether the solutions earn full points in this order in every other case too. If they undo each other, as values
    /// of one setting do, a learner still has to know which to run last.
    private func passesOtherCases(_ solutions: [SolutionBlock]) -> Bool {
        let edition = LabEdition(lab: entry.plan.lab, enhancements: entry.plan.enhancements)
        return entry.plan.lab.cases.filter { $0.id != entry.plan.labCase?.id }.allSatisfy { labCase in
            let learners = TestLearners(edition, caseID: labCase.id, count: 1)
            // That case's own run reports why it cannot reach the step.
            guard var session = try? learners.newSession(of: 0, in: entry.plan.mode),
                (try? session.solveSteps(before: step.number)) != nil
            else { return true }
            let proof = StepProof(entry: session)
            guard let own = proof.step.solutions.first else { return true }
            let end = own.isOwn ? own.commands : Array(own.commands.reversed().prefix(while: Self.isWait).reversed())
            return proof.outcome(of: route(solutions.flatMap(proof.changes) + end)).points == proof.step.points
        }
    }

    private func commands(of solution: SolutionBlock) -> [String] {
        (try? CommandSplit.commands(entry.plan.values.shell(solution.source.text))) ?? []
    }

    /// Leaves out the waits at the end, because a learner who tries everything waits only once.
    private func changes(of solution: SolutionBlock) -> [String] {
        commands(of: solution).reversed().drop(while: Self.isWait).reversed()
    }

    private static func isWait(_ command: String) -> Bool {
        command.hasPrefix("wait(") || command.hasPrefix("waitUntil(")
    }

    /// Plays the first solution of another learner who has the same case of a puzzle.
    func solution(ofOtherSeed other: Session) -> ProofResult? {
        guard let solution = other.step.solutions.first else { return nil }
        let subject = "the solution of \(other.identity.learner)"
        var found = result(.otherSeed, subject, line: solution.line, failure: nil)
        found.isTransferable = outcome(of: solution.isFileText ? solution : route(solution.commands)).points != nil
        return found
    }

    private func waiting(until end: Micros) -> ProofResult {
        let minute: Micros = Micros.seconds(Int64(60))
        let command: String = "wait(\"\(max(5, (end - entry.state.now + minute - 1) / minute))m\")"
        let failure: String = "The step passes after `\(command)` alone. Make the cause last until it is fixed."
        return mustFail(route([command]), .waiting, command, line: step.line, failure)
    }

    private func mustFail(_ route: Route, _ kind: ProofResult.Kind, _ name: String, line: Int, _ failure: String)
        -> ProofResult
    {
        let played = outcome(of: route)
        var found = result(kind, name, line: line, failure: played.points == nil ? nil : failure)
        found.freeAdvice = played.advice
        return found
    }

    private func route(_ commands: [String]) -> Route {
        Route(commands: commands, line: step.line)
    }

    /// What a route earns if the questions are answered correctly; nil if it does not pass. Its commands may fail.
    private func outcome(of route: Route) -> (points: Int?, advice: [FreeAdvice]) {
        var session = entry
        session.ignoresDiagnosis = true
        session.playEach(step.moves(route))
        let verdicts = session.verdictsOfCheck()
        let points = verdicts.reduce(0) { $0 + $1.points }
        return (session.hasPassed(step: step.number) ? points : nil, FreeAdvice.all(in: verdicts, of: session))
    }
}
