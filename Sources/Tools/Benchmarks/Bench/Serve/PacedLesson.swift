import LabEngine
import LabFormat

/// One minute of a lesson in which 500 learners work at the pace that the steps' minutes state.
///
/// A step's inputs are spread evenly over its minutes. Every lab has the same share of the learners, and these are at
/// evenly spaced times in it, so the minute is a sample of all steps, weighted by their length. Each learner has their
/// own seed. Not measured are the opening of the lab and the inputs before that minute, of which earlier steps get only
/// their solutions. A learner who has no input within the minute only opens the lab.
///
/// A divisor shortens the minute as it reduces the learners, so the rate of inputs stays the same.
enum PacedLesson {
    private static let sampledSeconds: Double = 60
    /// These inputs pass a step for every seed, so the benchmark need not simulate the learners' sessions itself.
    private static let ending: [Input] = [.solution(run: true), .check, .next]

    static func results(_ setup: ServeSetup, store: BenchStore) throws -> [BenchResult] {
        let server = try ServeProcess(program: setup.program, store: store)
        defer { server.stop() }
        let (count, seconds): (Int, Double) = (setup.scaled(500), setup.scaled(seconds: sampledSeconds))
        let labs: [LabPlan] = try Array(server.labs.prefix(count)).concurrentMap { id in
            let edition = try server.edition(of: id)
            return try Session(edition.lab, identity: SessionIdentity(lab: id, learner: "bench")).plan
        }
        let paths: [String] = (0..<count).map { "/labs/\(labs[$0 % labs.count].lab.id)" }
        let plans = try TimedInputs.plans(on: paths, at: server) { number, plan in
            let steps: [StepPlan] = labs[number % labs.count].steps
            let all = timeline(of: steps, learner: number)
            let start: Double = Double(60 * steps.map(\.minutes).reduce(0, +) * number) / Double(count)
            let sampled = all.filter { (start..<start + sampledSeconds).contains($0.seconds) }
            guard let step: Int = sampled.first?.step else { return }
            for earlier in all where earlier.seconds < start && (earlier.step == step || earlier.isEnding) {
                try plan.client.type(earlier.line, on: plan.path, version: plan.version)
                plan.version += 1
            }
            plan.inputs = sampled.map { (setup.scaled(seconds: $0.seconds - start), $0.line) }
        }
        let work = try TimedInputs(plans, at: server)
        let lesson: String =
            "\(BenchTable.figure(seconds)) s in which \(count) learners work in \(labs.count) labs at the stated pace"
        return [
            TimedInputs.figure(
                "serve-paced-result", 90, of: work.results, wanted: 0.3, "p90 from a click to its result; \(lesson)"),
            TimedInputs.figure(
                "serve-paced-frame", 90, of: work.firstFrames, wanted: 0.6,
                "p90 from a click to its playback's first frame, without \(work.offered) that were only offered"),
            BenchResult(
                name: "serve-paced-cpu", value: work.cpuSeconds / seconds, unit: "cores", better: .lower,
                conditions: Conditions.with("CPU time of the server and its workers per second; \(lesson)")),
            .rate(
                "serve-paced-inputs", perSecond: Double(work.results.count) / seconds,
                conditions: "the inputs that these learners send, which depends only on the labs"),
        ]
    }

    /// A learner's inputs, with their times from the start of the lab.
    private static func timeline(of steps: [StepPlan], learner: Int)
        -> [(seconds: Double, line: String, step: Int, isEnding: Bool)]
    {
        var end: Double = 0
        return steps.flatMap { step in
            let (inputs, start): ([Input], Double) = (inputs(of: step, learner: learner), end)
            end += Double(60 * step.minutes)
            let gap: Double = (end - start) / Double(inputs.count)
            return inputs.enumerated().map { index, input in
                let line: String = input.line(isOnlyQuestion: step.quizzes.count == 1)
                return (start + gap * (Double(index) + 0.5), line, step.number, ending.contains(input))
            }
        }
    }

    /// The predictions, the commands that have no blanks, three tries if there are controls, and then the solution.
    private static func inputs(of step: StepPlan, learner: Int) -> [Input] {
        var inputs: [Input] = step.quizzes.filter(\.predict).map { .answer($0.number, "1") }
        for node in step.nodes {
            if case .shell(let shell) = node, shell.blanks.isEmpty {
                inputs += shell.commands.map { Input.runShown($0.number) }
            }
            guard case .controls(let block) = node else { continue }
            var settings = TrySettings(defaultsOf: block)
            let guess: [Control.Option] = block.controls.map { $0.options[learner % $0.options.count] }
            for chosen in [settings.chosen, guess, block.controls.map(\.solution)] {
                settings.chosen = chosen
                inputs.append(settings.input)
            }
        }
        return inputs + [.restart] + ending
    }
}
