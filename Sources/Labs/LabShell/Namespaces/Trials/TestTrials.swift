import BSON
import LabSandbox
import ShardCluster
import ShellSyntax
import Signatures
import SimKernel

let testTrialsMethod = Method(
    "testTrials", [.options(trialOptions, "trial"), .rest("more")], .reads,
    "Runs each trial on its own copy of the cluster and the variables. In an exercise's test, the page shows each trial with its mark.",
    example:
        "testTrials({ title: \"Empty\", run: () => ({ n: db.a.countDocuments() }), goals: { n: { label: \"Documents\", atMost: 0 } } })"
) { machine, call in
    try machine.testTrials(call)
}

private let trialOptions: [MethodOption] = [
    MethodOption("title", .text, "The trial's name."),
    MethodOption("run", .other("a function"), "Returns a document of figures, which may have a problem or a summary."),
    MethodOption(
        "goals", .other("a document of { label, atLeast or atMost, unit, marks, problem }"), "Limits for the figures."),
    MethodOption("setup", .other("a function"), "Prepares the copy, and is not drawn."),
    MethodOption("when", .other("a function"), "The picture stops when this is first true."),
    MethodOption("scene", .text, "Replaces the step's scene. \"chart\" shows the last chart that was created."),
    MethodOption("parts", .texts, "Replace the step's parts."),
]

private let goalKeys: Set<String> = ["label", "atLeast", "atMost", "unit", "marks", "problem"]

extension Machine {
    fileprivate mutating func testTrials(_ call: Call) throws(Interruption) -> Value {
        let sandbox = CopyOnWrite(try simulation(for: "testTrials", at: call.span).copy)
        guard allowsForks, !isInTrial, !isOnLargeStack, raceDepth == 0, writesUntilCrash == nil, requestMeter == nil
        else { throw trialError("it is not available here", call) }
        guard call.arguments.count <= TestTrial.maxCount else {
            throw trialError("a test can have at most \(TestTrial.maxCount) trials", call)
        }
        var shell = Shell(database: "")
        shell.state = state
        var trials: [TestTrial] = []
        var results: [BSONValue] = []
        for argument in call.arguments {
            // An endless loop must leave enough for the other trials, and for the rest of the test.
            var share = limits
            share.steps = (limits.steps - steps) / (call.arguments.count - trials.count + 1)
            share.outputBytes /= call.arguments.count + 1
            let run = TrialRun(
                shell: shell, sandbox: sandbox, stepStart: startSnapshot, limits: share, span: call.span,
                setup: try function("setup", of: argument, call),
                run: try function("run", of: argument, call) ?? .undefined,
                when: try function("when", of: argument, call))
            let (trial, result) = try perform(run, declaredBy: argument, call)
            trials.append(trial)
            results.append(.document(result))
        }
        noteTrials(trials)
        let problem = trials.lazy.compactMap { trial in trial.problem.map { "\(trial.title): \($0)" } }.first
        let report: BSONDocument = [
            "passed": .bool(problem == nil), "problem": problem.map(BSONValue.string) ?? .null,
            "trials": .array(results), "missed": .document(firstMisses(in: trials, results: results)),
        ]
        return value(of: .document(report), plain: true)
    }

    /// For each goal, the result of the first trial that misses it, or null.
    private func firstMisses(in trials: [TestTrial], results: [BSONValue]) -> BSONDocument {
        var misses: BSONDocument = [:]
        for (trial, result) in zip(trials, results) {
            for goal in trial.goals where misses[goal.name]?.document == nil {
                misses[goal.name] = goal.isMet ? BSONValue.null : result
            }
        }
        return misses
    }

    /// Keeps the trials for the page, unless a learner's code has declared them.
    ///
    /// - Parameter isDesign: A method that writes never runs as the lab's code. It must not replace simulated trials.
    mutating func noteTrials(_ trials: [TestTrial], isDesign: Bool = false) {
        let counts = isDesign ? !notedTrials.contains(where: \.isSimulated) : runsLabCode
        if counts, isInExerciseTest, !isOnCopy { notedTrials = trials }
    }

    private mutating func perform(_ run: TrialRun, declaredBy given: Value, _ call: Call) throws(Interruption)
        -> (TestTrial, BSONDocument)
    {
        let fields = try fields(of: given, at: call.span).filter { !isCallable($0.1) && !$0.1.isNullish }
        if let (key, _) = fields.first(where: { field in !trialOptions.contains { $0.name == field.0 } }) {
            throw trialError("there is no option \(key)", call)
        }
        let options = try bson(of: document(fields), at: call.span).document ?? [:]
        guard let title = options["title"]?.string, isCallable(run.run) else {
            throw trialError("each trial needs a title and the function run", call)
        }
        let outcome = run.play()
        // The trial's figures count, so a learner must not make its problem easier.
        let known = state.client.scenario?.changes ?? []
        state.client.scenario?.changes += outcome.scenarioChanges.filter { !known.contains($0) }
        try countWork(at: call.span)
        for output in outcome.result.outputs { try print(output.text) }
        let figures = outcome.result.value?.document ?? [:]
        var trial = TestTrial(
            title: title.abridged(maxBytes: TestTrial.maxTitleBytes),
            source: .run(run, during: outcome.start...outcome.sandbox.now),
            summary: figures["summary"]?.string?.abridged(maxBytes: RaceRun.maxTextBytes),
            scene: options["scene"]?.string, parts: options["parts"]?.array?.compactMap(\.string))
        var problem = figures["problem"].flatMap { $0.truthy ? $0.string ?? "The trial fails." : nil }
        for field in options["goals"]?.document ?? [:] {
            let goal = try goal(field.value, named: field.key, value: figures[field.key], call)
            trial.goals.append(goal)
            if !goal.isMet { problem = problem ?? field.value.document?["problem"]?.string ?? "A goal was not met." }
        }
        if let error = outcome.result.error {
            let text = error.undoesInput ? "The code does too much work. Check for an infinite loop." : error.text
            problem = (outcome.errorLine.map { "Line \($0): " } ?? "") + text
            trial.hasError = true
            trial.errorLine = outcome.errorLine
            trial.goals = []
        }
        trial.problem = problem?.abridged(maxBytes: RaceRun.maxTextBytes)
        var result: BSONDocument = [
            "title": .string(title), "passed": .bool(problem == nil),
            "problem": trial.problem.map(BSONValue.string) ?? .null,
        ]
        for field in figures where result[field.key] == nil { result.append(field.key, field.value) }
        return (trial, result)
    }

    private func goal(_ given: BSONValue, named name: String, value: BSONValue?, _ call: Call) throws(Interruption)
        -> TestTrial.Goal
    {
        guard let fields = given.document, fields.allSatisfy({ goalKeys.contains($0.key) }),
            let label = fields["label"]?.string, fields["atLeast"] == nil || fields["atMost"] == nil,
            let limit = (fields["atLeast"] ?? fields["atMost"])?.double, limit.isFinite
        else {
            throw trialError(
                "goals.\(name) needs a label and either atLeast or atMost, and may have unit, marks and problem", call)
        }
        return TestTrial.Goal(
            name: name, label: label, unit: fields["unit"]?.string ?? "", limit: limit,
            isMinimum: fields["atLeast"] != nil,
            measure: fields["marks"]?.string, value: value?.double.flatMap { $0.isFinite ? $0 : nil })
    }

    private mutating func function(_ name: String, of trial: Value, _ call: Call) throws(Interruption) -> Value? {
        guard isDocument(trial) else { throw trialError("each trial must be a document", call) }
        let value = try member(trial, name, at: call.span)
        if value.isNullish { return nil }
        guard isCallable(value) else { throw trialError("\(name) must be a function", call) }
        return value
    }

    private func trialError(_ problem: String, _ call: Call) -> Interruption {
        .error(ShellError("", "testTrials: \(problem).", at: call.span))
    }
}
