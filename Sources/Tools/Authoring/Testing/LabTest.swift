package import LabEngine
import LabFormat

/// Tests a lab: untouched steps fail, solutions pass, wrong answers fail at the named checks, and runs are repeatable.
package struct LabTest: Sendable {
    package struct Options: Sendable, Hashable {
        /// The number of learners to test with, each with a seed of its own.
        package var seeds = 1
        /// The number in the first learner's name.
        package var firstLearner: Int = 1
        /// Whether only the solutions are played, which makes many seeds cheap.
        package var playsOnlySolutions: Bool = false
        /// Tests only this step of the lab, from 1; earlier steps are only solved.
        package var step: Int?
        /// Tests only this case of the lab.
        package var caseID: String?
        /// Whether a learner's run continues after its first failure.
        package var keepsGoing = false
        /// Whether commands are removed one at a time, to find those whose removal breaks nothing.
        package var mutants = false
        /// Whether the lab must leave its decisions to the learner.
        package var isStrict = false
        /// Whether the results list the advice for each wrong answer and choice.
        package var listsAdvice: Bool = false

        package init() {}
    }

    package let source: LabEdition
    package let options: Options
    /// The learners of each case that is tested.
    package let learners: [TestLearners]
    /// The values of the variables with which the solutions are played again.
    private let valueSets: [[DrawnVariable]]
    /// Returns false once the test is cancelled. The test then ends early, and its results are meaningless.
    let isWanted: @Sendable () -> Bool

    package init(
        _ source: LabEdition, options: Options = Options(), isWanted: @escaping @Sendable () -> Bool = { true }
    ) {
        self.source = source
        self.options = options
        self.isWanted = isWanted
        let ids: [String?] = source.lab.cases.isEmpty ? [nil] : source.lab.cases.map(\.id)
        learners = ids.filter { options.caseID == nil || $0 == options.caseID }.map {
            TestLearners(source, caseID: $0, count: options.seeds, firstNumber: options.firstLearner)
        }
        let names = learners.flatMap { $0.names.prefix(options.seeds) }
        let coversValues = source.lab.legacy.hasSafeGrading && !options.playsOnlySolutions && !learners.isEmpty
        valueSets = coversValues ? VariableCoverage.sets(for: source.lab, besides: names) : []
    }

    package func run() -> LabReport { report((0..<partCount).map { results(ofPart: $0) }) }

    /// The subject given to the one `shownCommandsOnly` proof that is allowed to fail.
    static let guided = "the shown commands (one guided step is allowed)"
    /// The subject of the warning about a step without a wrong answer.
    package static let missingAnswer: String = "none"

    /// The number of independent parts. Each case has one per seed, one per additional graded mode, one per step that
    /// gets mutation or strict tests, and in a strict test another for each seed after the first. Each set of values
    /// is one more.
    package var partCount: Int { casePartCount + valueSets.count }

    private var casePartCount: Int {
        if options.playsOnlySolutions { return learners.count * options.seeds }
        return learners.count
            * (options.seeds + otherModes.count + mutatedSteps.count + (options.isStrict ? options.seeds - 1 : 0))
    }

    /// The results of one part. Adjacent parts belong to different cases, so that they do not wait for the same setup.
    package func results(ofPart part: Int) -> [ProofResult] {
        guard part < casePartCount else { return failures(withValueSet: part - casePartCount) }
        let (index, caseIndex): (Int, Int) = part.quotientAndRemainder(dividingBy: learners.count)
        var options = options
        func run(_ learner: Int, _ depth: LabProof.Depth, in mode: Mode = source.lab.primaryMode) -> LabProof {
            LabProof(
                learners[caseIndex], index: learner, mode: mode, depth: depth, options: options, isWanted: isWanted)
        }
        if options.playsOnlySolutions { return run(index, .solutions).results }
        if index < options.seeds {
            let first: LabProof = run(index, .full)
            // Repeating tests shardlab rather than the lab, so the cases take turns.
            guard first.results.allSatisfy(\.passed), index % learners.count == caseIndex else { return first.results }
            return first.results + [first.comparison(with: run(index, .repetition))]
        }
        if let mode = otherModes.dropFirst(index - options.seeds).first {
            return caseIndex == 0 || changesTasks(mode) ? run(0, .firstSolutions, in: mode).results : []
        }
        options.keepsGoing = true
        let (place, steps): (Int, [Int]) = (index - options.seeds - otherModes.count, mutatedSteps)
        guard place < steps.count else { return run(place - steps.count + 1, .samples).results }
        options.step = steps[place]
        return run(0, .mutants).results
    }

    /// Plays the solutions with values that no tested learner has drawn. The cases take turns.
    private func failures(withValueSet index: Int) -> [ProofResult] {
        let values = valueSets[index]
        var edition = source
        edition.lab = source.lab.settingVariables(Substitution(values).values)
        let learners = TestLearners(edition, caseID: learners[index % learners.count].caseID, count: 1)
        let run = LabProof(
            learners, index: 0, mode: source.lab.primaryMode, depth: .solutions, options: options, isWanted: isWanted)
        let list = values.map { "\($0.name) = \($0.value)" }.joined(separator: ", ")
        return run.results.compactMap { result in
            guard let failure = result.failure else { return nil }
            var found = result
            found.kind = .variables
            found.failure =
                "With \(list): \(failure) Change the step or the variable, "
                + "or add `// variables ok: reason` to a check."
            let steps = (try? learners.session(of: 0, in: source.lab.primaryMode))?.plan.steps ?? []
            let checks = steps.first { $0.number == result.stepNumber }?.checks ?? []
            found.noteLine = checks.compactMap { $0.noteLine(for: .variables) }.first
            return found
        }
    }

    /// The report on all parts, given in their order.
    package func report(_ parts: [[ProofResult]]) -> LabReport {
        var results = AdviceTest.settle(parts.flatMap { $0 })
        // What fails for the tested learners too is not caused by a value.
        if results.contains(where: { !$0.passed && [.begins, .solution, .exercise].contains($0.kind) }) {
            results.removeAll { $0.kind == .variables }
        }
        // One fully guided step is allowed.
        let findings = results.indices.filter { results[$0].kind == .shownCommandsOnly && !results[$0].passed }
        for guided in findings where results[guided].stepNumber == results[findings[0]].stepNumber {
            results[guided].failure = nil
            results[guided].subject = Self.guided
        }
        // A command that several cases share is needed if one of them needs it.
        let detected: Set<ProofResult.Mutation> = Set(results.filter(\.passed).compactMap(\.mutation))
        for index in results.indices where results[index].mutation.map(detected.contains) == true {
            results[index].failure = nil
        }
        if options.isStrict, source.lab.hidesCases { results += FreeAdvice.leaks(in: results) }
        results = ProofResult.applyingNotes(to: results)
        let transfers = results.indices.filter { results[$0].isTransferable }
        if transfers.count > 1, transfers.count * 10 > results.count(where: { $0.kind == .otherSeed }) {
            results[transfers[0]].warning =
                "It passes with this seed too. So do more than 10% of the solutions. Vary the names and figures more."
        }
        for index in results.indices {
            guard let tests = source.lab.testFile, let line = tests.line(results[index].line) else { continue }
            results[index].path = tests.path
            results[index].line = line
        }
        let cases: [String] = learners.compactMap(\.caseID)
        return LabReport(
            lab: source.lab.id, path: source.lab.path, steps: source.lab.steps.count, seeds: options.seeds,
            cases: cases.isEmpty ? nil : cases, results: results)
    }

    /// Whether a mode may have other steps or blanks than the primary one. If not, one case is enough to test it.
    private func changesTasks(_ mode: Mode) -> Bool {
        source.lab.steps.contains { step in
            step.isPlayed(in: mode) != step.isPlayed(in: source.lab.primaryMode) || !step.fills.isEmpty
                || step.shells.contains { !$0.fragment.blanks.isEmpty }
        }
    }

    private var otherModes: [Mode] {
        source.lab.modes.filter { mode in
            guard mode.counts, mode != source.lab.primaryMode else { return false }
            return options.step.map { source.lab.steps[$0 - 1].isPlayed(in: mode) } ?? true
        }
    }

    private var mutatedSteps: [Int] {
        guard options.mutants || options.isStrict || options.listsAdvice else { return [] }
        let steps = options.step.map { [$0] } ?? Array(1...source.lab.steps.count)
        return steps.filter { source.lab.steps[$0 - 1].isPlayed(in: source.lab.primaryMode) }
    }
}
