import LabEngine
import LabFormat
import LabShell
import ShellSyntax
import Wording

extension StepProof {
    /// A learner who has solved the earlier steps in another way lacks the variables of their solutions.
    func borrowedVariables() -> [ProofResult] {
        let names = privateNames
        return step.solutions.compactMap { route in
            guard names.contains(where: route.text.hasName) else { return nil }
            var session = entry
            session.remove(variables: names)
            let errors = session.playEach(step.moves(route)).map(\.text)
            let missing = names.filter { name in errors.contains { $0.contains(": \(name) is not defined") } }
            guard !missing.isEmpty else { return nil }
            return result(
                .solution, "variables", line: route.line,
                failure: "This solution uses \(listed(missing.sorted().map { "`\($0)`" })) from an earlier solution, "
                    + "which a learner may not have. Define it in this solution too.")
        }
    }

    static func assignedNames(in code: String) -> Set<String> { (try? Parser.parse(code).get())?.globalNames ?? [] }

    /// The variables that only the earlier steps' solutions define, and that no learner is shown or asked for.
    private var privateNames: Set<String> {
        let steps = entry.plan.steps.prefix(step.number)
        let defined = steps.dropLast().flatMap(\.solutions).filter { !$0.isOwn }.flatMap {
            Self.assignedNames(in: $0.text)
        }
        let shown = steps.flatMap { step -> [String] in
            let prose = step.nodes.compactMap { if case .prose(let prose) = $0 { prose.markdown } else { nil } }
            let code = step.commands.map { $0.text(entered: [:]) } + step.given.map(\.source)
            return prose.flatMap { $0.matches(of: /`[^`]+`/).map { String($0.output) } } + code
                + step.exercises.flatMap { [$0.starter, $0.test ?? ""] }
        }
        return Set(defined.filter { name in name != "db" && !shown.contains { $0.hasName(name) } })
    }
}
