import Classroom
import LabEngine
import LabFormat
import LabLibrary
import LabViews
import Storage
import SystemIO

/// Applies a learner's assignments to `shardlab run` on a server's store, as the server does in a browser.
struct AssignmentOpening {
    private let lab: Lab
    private let library: LabSearchPath
    private let learner: String
    private let className: String?
    private let isPractice: Bool
    private let classes: ClassStore
    private let access: LabAccess

    /// - Throws: an error if the lab cannot be opened in this way.
    init(
        _ lab: Lab, from library: LabSearchPath, learner: String, className: String?, mode: Mode, isPractice: Bool,
        in store: DataStore
    ) throws {
        self.library = library
        self.lab = lab
        self.learner = learner
        self.className = className
        self.isPractice = isPractice
        classes = ClassStore(store)
        access = try classes.access(of: learner, to: lab.id, in: library, className: className)
        if let refusal = access.refusal(toOpen: mode, isPractice: isPractice, now: WallTime.now()) {
            throw PlainError(refusal)
        }
        if mode.counts, !isPractice, access.learnerEnrolment?.assignment.checksPerStep != nil {
            throw PlainError("This lab is part of an exam. Open it in a browser.")
        }
        if mode == .demo || isPractice, access.isGradedHomework, let person = try store.person(learner: learner) {
            guard try classes.startPractice(of: lab, by: person, with: access, clock: WallTime.now()) else {
                throw PlainError(ClassStore.practiceRefusal)
            }
        }
    }

    var salt: String? { access.enrolment?.salt }
    var scope: AttemptScope? { access.scope(isPractice: isPractice) }

    /// Practice offers all help, apart from model answers that are withheld.
    var practiceLimits: InputLimits {
        var limits = InputLimits()
        limits.allowsModelAnswers = access.offersModelAnswers(now: WallTime.now())
        return limits
    }

    /// Records that solutions were shown in an unstored session. Errors are ignored, so a read-only store also works.
    func recordDemo() {
        guard access.learnerEnrolment != nil, let person = try? classes.progress.person(learner: learner) else {
            return
        }
        try? classes.recordDemo(of: lab.id, by: person.id, clock: WallTime.now())
    }

    /// Asks before the first attempt of a limited assignment.
    func confirmStart(canAsk: Bool) throws -> Bool {
        guard canAsk, !isPractice, let own = access.enrolment, own.isLimited, own.sitting == nil,
            own.startedModes.isEmpty
        else { return true }
        try Console.printClean(lines(of: access))
        return try Console.confirm("Start now?")
    }

    /// Call it once the attempt has started, because that can use up the limit. Returns the rules to show.
    func apply(to session: inout PersistedSession) throws -> [String] {
        session.limits = practiceLimits
        guard !isPractice, access != LabAccess() else { return [] }
        let started: LabAccess = try classes.access(of: learner, to: lab.id, in: library, className: className)
        session.limits = started.limits(now: WallTime.now())
        let otherClass = started.classWithoutCredit(forAttempt: session.savedID).map {
            $0.hasEnded ? $0.notice : "\($0.notice) Choose the class with --class."
        }
        let overLimit = started.enrolment?.limitNotice(forAttempt: session.savedID)
        let isRepeated = session.session.journal.header.number > 1 && !lab.isPuzzle
        let isGraded = started.learnerEnrolment?.assignment.isGraded ?? false
        let restart = isRepeated && isGraded ? Assignment.restartWarning : nil
        return lines(of: started) + [overLimit, otherClass, restart].compactMap(\.self)
    }

    /// Asks the store again, because the rules may have changed while the learner worked.
    func limitNotice(for session: Session) -> String? {
        guard !isPractice, let current = try? classes.access(of: learner, to: lab.id, in: library, className: className)
        else {
            return nil
        }
        guard let own = current.enrolment,
            let attempts = try? classes.progress.gradedAttempts(of: learner, lab: lab.id, in: own.scope)
        else { return current.uncountedNotice(forAttempt: nil) }
        let header = session.journal.header
        let attempt = attempts.last { $0.header.mode == header.mode && $0.header.number == header.number }
        return own.limitNotice(forAttempt: attempt?.id)
    }

    /// Empty for an assignment without dates or limits.
    private func lines(of access: LabAccess) -> [String] {
        guard let own = access.learnerEnrolment, own.cutoffs.due != nil || own.isLimited,
            let summary = RuleSummary(access, of: lab)
        else { return [] }
        return ["Assigned in \(own.className). Times are in \(own.timeZone)."]
            + summary.rows.map { "\($0.term): \($0.text)" }
    }
}
