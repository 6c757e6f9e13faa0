import Assertions
package import LabFormat
import LabSandbox
package import LabShell
import SimKernel

/// A learner's work on a lab, as a value: an input goes in, effects come out, and one line is appended to the journal.
///
/// The sandbox, the shell's variables and the filled blanks are the `state`, which undo restores; points, tries and
/// reveals are the `records`, which it does not. Equal lab, identity, mode and inputs give equal journals everywhere.
package struct Session: Sendable {
    package var plan: LabPlan { _read { yield planBox.value } }
    package var identity: SessionIdentity { _read { yield identityBox.value } }
    package internal(set) var journal: Journal {
        _read { yield journalBox.value }
        _modify { yield &journalBox.value }
    }
    package internal(set) var state: SessionState {
        _read { yield stateBox.value }
        _modify { yield &stateBox.value }
    }
    /// The state at the start of the current step, after its set-up: what `start(() => x)` sees.
    package internal(set) var stepStart: SessionState {
        _read { yield stepStartBox.value }
        _modify { yield &stepStartBox.value }
    }
    /// One per step, in order.
    var records: [StepRecord]
    /// Index of the current step.
    package internal(set) var current = 0
    /// States before each input of this step that changed something.
    var undoHistory = UndoHistory()
    var externalRun: ExternalRun {
        _read { yield externalRunBox.value }
        _modify { yield &externalRunBox.value }
    }
    var exercises: ExerciseState {
        _read { yield exercisesBox.value }
        _modify { yield &exercisesBox.value }
    }
    /// Nil unless the scoring is deferred. A copy that plays a solution drops it.
    var deferred: DeferredStep? {
        get { deferredBox?.value }
        set { deferredBox = newValue.map(CopyOnWrite.init) }
    }
    private var deferredBox: CopyOnWrite<DeferredStep>?
    /// Whether explanations and reviews are computed. They decide no points, and can take long.
    var fillsExplanations = true
    /// Whether a failed check also tries a wait. That doubles its cost, so replays and lab tests turn it off.
    var offersWaits: Bool = true
    /// Whether the learner may read the debriefs of ended steps. It affects only advice, and is not recorded.
    package var allowsSolutions = false
    /// Lets a lab's tests read the advice for a learner who has not found the cause.
    package var ignoresDiagnosis = false
    /// The current rules, except while lines of an earlier behaviour are replayed.
    var rules = InputRules() {
        didSet { applyRules() }
    }

    private let planBox: CopyOnWrite<LabPlan>
    private let identityBox: CopyOnWrite<SessionIdentity>
    private var journalBox: CopyOnWrite<Journal>
    private var externalRunBox = CopyOnWrite(ExternalRun())
    private var exercisesBox: CopyOnWrite<ExerciseState> = CopyOnWrite(ExerciseState())
    private var stateBox: CopyOnWrite<SessionState>
    private var stepStartBox: CopyOnWrite<SessionState>

    /// Creates the sandbox, runs the lab's set-up and enters the first step. `caseID` overrides the seed's case.
    package init(
        _ lab: Lab, enhancements: [Enhancement] = [], identity: SessionIdentity, mode: Mode = .lab,
        caseID: String? = nil
    ) throws(SessionError) {
        var header = JournalHeader(lab, enhancements: enhancements, identity: identity, mode: mode)
        header.labCase = caseID ?? header.labCase
        try self.init(lab, enhancements: enhancements, identity: identity, mode: mode, header: header)
    }

    /// `header` is that of the journal; a replay has it already, and need not hash the lab.
    init(
        _ lab: Lab, enhancements: [Enhancement], identity: SessionIdentity, mode: Mode, header: JournalHeader
    ) throws(SessionError) {
        guard header.labCase != nil || lab.cases.isEmpty else { throw .noCase(lab: lab.id) }
        var generator = Generator(seed: identity.seed)
        let plan = try LabPlan(
            lab, enhancements: enhancements, mode: mode, generator: &generator, optionSeed: identity.optionSeed,
            caseID: header.labCase)
        let rules = InputRules(behaviour: header.behaviour)
        self.rules = rules
        planBox = CopyOnWrite(plan)
        identityBox = CopyOnWrite(identity)
        journalBox = CopyOnWrite(Journal(header: header))
        stateBox = CopyOnWrite(try SessionState(plan, seed: generator.next(), rules: rules.simulation(for: lab)))
        stepStartBox = stateBox
        records = plan.steps.map(StepRecord.init)
        if header.scoring == .deferred { deferred = DeferredStep() }
        try enter(0)
    }

    /// Continues a session whose current step has passed in another edition of the lab, which must have the same logic
    /// up to the end of that step. The step keeps the earlier edition's invariants, so the caller must enter the next
    /// step.
    init(continuing earlier: Session, in edition: LabEdition) throws(SessionError) {
        let mode = earlier.plan.mode
        let identity = earlier.identity
        var generator = Generator(seed: identity.seed)
        let plan = try LabPlan(
            edition.lab, enhancements: edition.enhancements, mode: mode, generator: &generator,
            optionSeed: identity.optionSeed, caseID: earlier.plan.labCase?.id)
        var header = JournalHeader(edition.lab, enhancements: edition.enhancements, identity: identity, mode: mode)
        header.labCase = plan.labCase?.id
        var journal = Journal(header: header)
        for line in earlier.journal.lines { journal.append(line) }
        planBox = CopyOnWrite(plan)
        identityBox = earlier.identityBox
        journalBox = CopyOnWrite(journal)
        stateBox = earlier.stateBox
        exercisesBox = earlier.exercisesBox
        stepStartBox = earlier.stepStartBox
        current = earlier.current
        records = earlier.records.prefix(current + 1) + plan.steps.dropFirst(current + 1).map(StepRecord.init)
    }

    /// Handles an input: returns the effects for a front end to show, and appends the line that a replay must reproduce.
    ///
    /// `clock` is the wall time in seconds since 1970; it is only recorded.
    package mutating func handle(
        _ input: Input, clock: Int64? = nil, spectator: Spectator? = nil
    ) -> [Effect] {
        if let refusal = journal.refusal(of: input) { return [.refused(refusal)] }
        let arrival = state.now
        let effects = perform(input, spectator: spectator)
        journal.append(input, at: arrival, clock: clock, record: record(of: effects))
        return effects
    }

    /// Performs an input without recording it in the journal.
    package mutating func perform(_ input: Input, spectator: Spectator? = nil) -> [Effect] {
        defer { Assert.noViolations(state.sandbox.violations.map { "\($0) after \(input)" }) }
        if !input.isExternal { externalRun = ExternalRun() }
        if hasGivenUp(step: stepNumber), input.affectsPoints { return refusalAfterGivingUp }
        if plan.labCase != nil { state.historyBox.value.knowsCause = knowsCause }
        return isDeferred ? performDeferred(input, spectator: spectator) : dispatch(input, spectator: spectator)
    }

    mutating func dispatch(_ input: Input, spectator: Spectator?) -> [Effect] {
        switch input {
        case .command(let text): run(text, spectator: spectator)
        case .runShown(let number): runShown(number, spectator: spectator)

        case .check: check() + scenarioNotice
        case .giveUp: giveUp()
        case .next: enterNext()
        case .hint: hint()
        case .solution(let run): solution(run: run, spectator: spectator)
        case .fill(let number, let text): fill(number, text)
        case .reveal(let number): reveal(number)
        case .answer(let number, let text): answer(number, text)
        case .write(let id, let text): write(text, for: id)
        case .undo(let count): undo(count)
        case .runTry(let text): runTry(text, spectator: spectator)
        case .exercise(let number, let code): runExercise(number, code: code, spectator: spectator)
        case .restart: restart()
        case .replay: [.refused("A replay can only start when an attempt is resumed.", nil)]
        case .external(let events): run(events)
        }
    }
}
