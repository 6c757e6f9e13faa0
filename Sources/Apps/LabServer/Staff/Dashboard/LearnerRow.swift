import Classroom
import Grading
import LabEngine
import LabFormat
import LabLibrary
import Storage

/// One person's progress in the lab that a dashboard shows.
struct LearnerRow {
    /// In the order of the table.
    enum State: Comparable {
        case asking, stuck, working, away, outOfTime, finished, notStarted, notJoined
    }

    struct Work {
        var stored: MemberAttempt
        /// The outline of the edition and mode that the attempt is played in.
        let outline: LabOutline
        /// For each step of the outline, its number in the lab as it is now; nil if it was removed.
        let positions: [Int?]
        /// The steps that differ in the lab as it is now; nil if the attempt has that edition.
        let changedSteps: [Int]?

        init(_ stored: MemberAttempt, in played: Lab, current: Lab) {
            self.stored = stored
            outline = LabOutline(played, mode: stored.attempt.header.mode)
            let logic = LabDigest.logic(current)
            let isCurrent = stored.attempt.header.logic == logic || LabDigest.logic(played) == logic
            changedSteps = isCurrent ? nil : LabDigest.changedSteps(of: current, since: played)
            let mapping = StepMapping(from: played, to: current)
            positions = outline.steps.map { step in
                played.steps.firstIndex { $0.id == step.id }.flatMap { mapping.position(of: $0 + 1) }
            }
        }

        /// A step that was removed keeps its number.
        func position(ofStep step: Int) -> Int {
            positions.indices.contains(step - 1) ? positions[step - 1] ?? step : step
        }

        var status: AttemptStatus { stored.status }
        var isGraded: Bool { stored.attempt.header.isGraded }
        var isFinished: Bool { status.endedSteps >= outline.steps.count }
        var lastSeen: Int64 { status.lastInput ?? stored.attempt.began }

        /// The title of the first broken constraint, unless the step has ended.
        var brokenConstraint: String? {
            guard let step = outline.currentStep(of: status), !status.currentStep.hasEnded else { return nil }
            return status.openTasks?.first(where: step.constraints.contains).map(step.title(ofTask:))
        }

        /// The title of the first open task; nil if there is none, or it is not known.
        var openTask: String? { status.openTasks?.first.flatMap { outline.currentStep(of: status)?.title(ofTask: $0) } }
    }

    /// Nil for a person on the roster who has not joined.
    let person: PersonID?
    let name: String
    private(set) var state = State.notJoined
    /// The attempt that the row shows.
    private(set) var work: Work?
    /// The first graded attempt in which all steps passed.
    private(set) var finished: Work?
    private(set) var isPresent = false
    private(set) var grade: LabGrade?
    /// The help used across all attempts and modes.
    private(set) var help = (hints: 0, revealedBlanks: 0, solutions: 0)
    private(set) var request: HelpRequest?

    init(notJoined name: String) {
        (person, self.name) = (nil, name)
    }

    /// - Parameter isTimeUp: Whether the lab is an exam that has ended for this person.
    init(
        person: PersonID, name: String, attempts: [Work], request: HelpRequest?, grade: LabGrade?, isTimeUp: Bool,
        now: Int64
    ) {
        (self.person, self.name, self.request, self.grade) = (person, name, request, grade)
        for attempt in attempts {
            help.hints += attempt.status.hints
            help.revealedBlanks += attempt.status.revealedBlanks
            help.solutions += attempt.status.solutions
        }
        let graded = attempts.filter(\.isGraded)
        let best = graded.first { grade?.work?.source == .attempt($0.stored.attempt.id) }
        finished = graded.first(where: \.isFinished)
        let latest = Self.latest(attempts)
        isPresent = latest.map { !isTimeUp && !$0.isFinished && $0.lastSeen > now - LabActivity.awaySeconds } ?? false
        work = isPresent ? latest : (best?.isFinished == true ? best : finished) ?? Self.latest(graded) ?? latest
        state = state(at: now, isTimeUp: isTimeUp)
    }

    private func state(at now: Int64, isTimeUp: Bool) -> State {
        if request != nil { return .asking }
        guard let work else { return .notStarted }
        if isPresent, work.status.isStuck || work.status.hasStalled(now: now) { return .stuck }
        if finished != nil { return .finished }
        if isTimeUp { return .outOfTime }
        return isPresent ? .working : .away
    }

    /// The most recently used attempt, preferring one with inputs to one that was only opened.
    private static func latest(_ attempts: [Work]) -> Work? {
        attempts.max {
            (min($0.status.inputs, 1), $0.lastSeen, $0.stored.attempt.id) < (
                min($1.status.inputs, 1), $1.lastSeen, $1.stored.attempt.id
            )
        }
    }
}
