import LabFormat
import LabSandbox
import LabShell
import SimKernel

/// The data and the last results of the current step's exercises, by their numbers.
struct ExerciseState: Sendable {
    /// Only for the exercises that use the lab's data.
    private(set) var graders: [Int: QueryGrader] = [:]
    var results: [Int: ExerciseResult] = [:]
    var pipelines: [Int: PipelineRun] = [:]
    /// The copy on which the last query ran, and the position of its input in the journal.
    var lastRun: (input: Int, sandbox: CopyOnWrite<Sandbox>)?
    /// What the setups, shown commands and kept answers of the lab's first steps make, without the learner's inputs.
    private var labData: (steps: Int, state: SessionState)?

    /// The state for the step with this index, which the session is about to enter.
    func entering(_ index: Int, of session: Session) throws(SessionError) -> ExerciseState {
        var next = ExerciseState()
        next.labData = labData
        let plan = session.plan
        guard plan.steps[index].exercises.contains(where: \.usesLabData) else { return next }
        var (first, state) = (0, session.state)
        if let labData, labData.steps <= index {
            (first, state) = labData
        } else if index > 0 {
            let rules = InputRules(behaviour: session.journal.header.behaviour).simulation(for: plan.lab)
            state = try SessionState(plan, seed: state.historyBox.value.seed, rules: rules)
        }
        for step in plan.steps[first...index] {
            try state.prepare(step, of: plan)
            state.invariants = InvariantMonitor([])
            let start = state
            for node in step.nodes {
                if case .shell(let shell) = node {
                    state.shell.runsLabCode = true
                    for command in shell.solution { _ = state.run(command, stepStart: start) }
                    state.shell.runsLabCode = false
                } else if case .exercise(let exercise) = node, exercise.usesLabData {
                    let isCurrent = step.number == index + 1
                    guard isCurrent || exercise.block.keepsChange else { continue }
                    let grader = QueryGrader(exercise, of: plan.lab, on: state)
                    if isCurrent { next.graders[exercise.number] = grader }
                    if exercise.block.keepsChange {
                        state.sandbox = grader.sandboxAfterAnswer
                        state.shell.endImplicitSession()
                    }
                }
            }
        }
        next.labData = (index + 1, state)
        return next
    }
}
