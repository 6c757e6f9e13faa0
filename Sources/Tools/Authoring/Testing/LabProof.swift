import LabEngine
import LabFormat
import LabShell
import SimKernel

/// Plays a lab as one learner, step by step, and collects the proofs.
struct LabProof {
    enum Depth {
        case full
        /// Runs every solution only to record its trace.
        case repetition
        /// Every solution of each step, after the first solutions of the earlier steps, and no other proof.
        case solutions
        /// The first solution of each step, and the proofs that depend on the mode.
        case firstSolutions
        /// Runs the first solution of each step, the mutation tests and the strict tests.
        case mutants
        /// For a further seed: the first solution of each step, the shortcuts and a wider sample of the controls.
        case samples

        /// Whether another run reports the starts and the solutions.
        var isAdditional: Bool { self == .mutants || self == .samples }
    }

    private let learners: TestLearners
    /// The learner's place among them, from 0.
    private let index: Int
    private let mode: Mode
    private let depth: Depth
    private let options: LabTest.Options
    private let isWanted: @Sendable () -> Bool
    private(set) var results: [ProofResult] = []
    /// State hashes after each solution, in order.
    private var trace: [UInt64] = []

    init(
        _ learners: TestLearners, index: Int, mode: Mode, depth: Depth, options: LabTest.Options,
        isWanted: @escaping @Sendable () -> Bool
    ) {
        self.learners = learners
        self.index = index
        self.mode = mode
        self.depth = depth
        self.options = options
        self.isWanted = isWanted
        walk()
    }

    /// Whether another run of the same learner went through the same states.
    func comparison(with other: LabProof) -> ProofResult {
        let failure: String = "Two runs with the same seed gave different states. This is a bug in shardlab."
        return result(.repeats, "states after each solution", step: nil, failure: trace == other.trace ? nil : failure)
    }

    /// Whether the run has reached its first failure or was cancelled.
    private var shouldStop: Bool { !options.keepsGoing && results.contains { !$0.passed } || !isWanted() }

    private mutating func walk() {
        guard isWanted() else { return }
        let session: Session
        do {
            session =
                try depth == .repetition
                ? learners.newSession(of: index, in: mode) : learners.session(of: index, in: mode)
        } catch {
            let failure = if case .setup = error { error.message } else { error.description }
            note("the lab in \(mode.rawValue) mode", step: 1, line: error.line, failure: failure)
            return
        }
        if !depth.isAdditional { note("the lab in \(mode.rawValue) mode", step: 1, failure: nil) }
        for finding in session.plan.lab.conversionFindings where depth == .full && index == 0 {
            let advice = "\(finding.text) Then remove this comment."
            var found = result(.command, "TODO(convert)", step: nil, failure: advice).asWarning
            found.line = finding.line
            results.append(found)
        }
        var entries = [session]
        for step in session.plan.steps {
            guard let entry = entries.first else { return }
            let isTested = options.step.map { learners.source.lab.steps[$0 - 1].line == step.line } ?? true
            let ends = isTested ? proveWithFields(entries) : solved(entry)
            guard !shouldStop, !(isTested && options.step != nil), step.number < session.plan.steps.count else {
                return
            }
            entries = []
            for end in ends {
                if let next = enterNextStep(end) { entries.append(next) }
            }
        }
    }

    /// The first learner's proofs also show which fields the step's checks read.
    private mutating func proveWithFields(_ entries: [Session]) -> [Session] {
        guard depth == .full, index == 0 else { return prove(entries) }
        let log = FieldLog()
        let ends = FieldLog.$current.withValue(log) { prove(entries) }
        let proof = StepProof(entry: entries[0])
        results[results.count - 1].reachedAdvice += proof.foundFields(in: log)
        results += proof.missingFields(in: log)
        return ends
    }

    /// Runs the proofs of a step and returns the states after its solutions.
    private mutating func prove(_ entries: [Session]) -> [Session] {
        let proof = StepProof(entry: entries[0])
        switch depth {
        case .repetition: return solve(entries)
        case .solutions: return Array(solve(entries).prefix(1))
        case .mutants:
            let mutants = options.mutants ? proof.commandMutants(failsLaterStep: LaterSteps().fail) : []
            if options.isStrict {
                results.append(proof.shownCommandsOnly())
                // A solution that fails without one of several commands is a wrong answer too.
                if mutants.count < 2 || !mutants.contains(where: \.passed) { results += proof.missingWrongAnswer() }
                // Another case may be the one that needs a comment.
                if options.mutants, options.caseID == nil { results += proof.notes() }
                for end in sample(proof) {
                    results += AdviceTest(proof: proof).missingFields(solvedAt: end)
                    results += proof.damagedSolutions(solvedAt: end)
                }
            }
            if options.listsAdvice { results += AdviceTest(proof: proof).listing() }
            // Another case may be the one that tests a condition.
            if options.listsAdvice, options.caseID == nil { results += proof.untestedConditions() }
            results += mutants
            // Each step has a run of its own.
            return []
        case .samples: return sample(proof)
        case .firstSolutions, .full: break
        }
        if depth == .full { results += proof.observations() }
        results += proof.untouched() + proof.exerciseErrors()
        if shouldStop { return [] }
        let ends = solve(entries)
        if depth == .full {
            for end in ends.prefix(1) {
                results += proof.display(after: end) + proof.fractions(after: end) + proof.predictions(after: end)
                results += proof.feedback(after: end) + proof.exercises(solvedAt: end, isStrict: options.isStrict)
            }
            for end in ends.dropFirst() { results += proof.display(after: end).filter { $0.kind == .value } }
            results += proof.files(after: ends)
            for wrong in proof.step.wrongs where !shouldStop { results.append(proof.wrong(wrong)) }
            if !shouldStop { results += proof.keeps() + proof.shownBlocks() + proof.defaultTry() }
            if index == 0 {
                results += proof.twinOptions() + proof.commandsInCode() + proof.forms() + proof.keptDocuments()
                results += proof.borrowedVariables()
            }
            if !shouldStop, let end = ends.first { results += proof.remedies(solvedAt: end) }
            if !shouldStop, options.isStrict, learners.source.lab.isPuzzle {
                results += otherSessions.compactMap(proof.solution(ofOtherSeed:))
            }
        }
        if !shouldStop { results += proof.emptyBlanks() }
        let isOnlyInOtherModes = proof.block?.isPlayed(in: learners.source.lab.primaryMode) == false
        if !shouldStop, depth == .full || isOnlyInOtherModes { results += proof.claims() }
        return ends
    }

    /// The next few learners of this case. Their own runs report a start that fails.
    private var otherSessions: [Session] {
        (1..<TestLearners.minCount).compactMap {
            try? learners.newSession(of: (index + $0) % learners.names.count, in: mode)
        }
    }

    /// Tests the controls and the shortcuts; returns the state after the first solution if that passes.
    private mutating func sample(_ proof: StepProof) -> [Session] {
        let end: Session = proof.solution(proof.routes[0]).end
        results += proof.controls(solvedAt: end, isFirstSeed: depth == .mutants) + proof.shortcuts(solvedAt: end)
        return end.hasPassed(step: end.stepNumber) ? [end] : []
    }

    /// Plays every solution from every entry state; returns the final states of those that passed from the first one.
    private mutating func solve(_ entries: [Session]) -> [Session] {
        var ends: [Session] = []
        for (index, entry) in entries.enumerated() {
            let proof = StepProof(entry: entry)
            let routes = depth == .firstSolutions ? Array(proof.routes.prefix(1)) : proof.routes
            for route in routes where !shouldStop {
                let (result, end) = proof.solution(route, isForAuthor: true)
                if depth != .repetition { results.append(result) }
                if depth == .full || depth == .firstSolutions { results += proof.risks(of: result, after: end) }
                if depth == .full || depth == .repetition { trace.append(end.state.stateHash()) }
                if index == 0, end.hasPassed(step: entry.stepNumber) { ends.append(end) }
            }
        }
        return ends
    }

    /// The state after the first solution of a step that is not tested itself.
    private mutating func solved(_ entry: Session) -> [Session] {
        let proof = StepProof(entry: entry)
        let (result, end) = proof.solution(proof.routes[0], isForAuthor: true)
        if end.hasPassed(step: entry.stepNumber) { return [end] }
        if !depth.isAdditional { results.append(result) }
        return []
    }

    private mutating func enterNextStep(_ end: Session) -> Session? {
        var next = end
        let effects = next.handle(.next)
        guard next.current == end.current + 1 else {
            let reason = effects.compactMap(\.labFailure).first
            // The effects have only the error's message.
            var line: Int?
            do { try next.enter(end.current + 1) } catch { line = error.line }
            note(
                "step \(end.stepNumber + 1)", step: end.stepNumber + 1, line: line,
                failure: reason ?? "Cannot start the next step.")
            return nil
        }
        return next
    }

    /// Records whether the lab or a step starts.
    private mutating func note(_ subject: String, step: Int, line: Int? = nil, failure: String?) {
        var found = result(.begins, subject, step: step, failure: failure)
        if let line { found.line = line }
        results.append(found)
    }

    private func result(_ kind: ProofResult.Kind, _ subject: String, step: Int?, failure: String?) -> ProofResult {
        ProofResult(
            kind: kind, lab: learners.source.lab.id, step: nil, stepNumber: step, subject: subject,
            learner: learners.names[index], labCase: learners.caseID, mode: mode.rawValue, line: 1, failure: failure)
    }
}

/// The steps after one that was solved in an unusual way.
private struct LaterSteps {
    /// Whether the first solution of any later step fails when starting from `end`.
    func fail(after end: Session) -> Bool {
        var session = end
        do {
            try session.solveSteps(before: session.plan.steps.count)
        } catch {
            return true
        }
        guard session.stepNumber > end.stepNumber else { return false }
        let proof = StepProof(entry: session)
        return !proof.solution(proof.routes[0]).result.passed
    }
}
