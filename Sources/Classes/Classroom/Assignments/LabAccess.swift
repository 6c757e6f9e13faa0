package import LabFormat
package import Storage
import Wording

/// What a person may do with a lab. It depends on all of their classes, and never on how the lab is opened.
package struct LabAccess: Sendable, Hashable, Codable {
    /// Why the lab cannot be opened here, and the last second for which that holds.
    private struct Block: Sendable, Hashable, Codable {
        let reason: String
        let until: Int64
    }

    /// Nil if none of their classes has the lab.
    package var enrolment: Enrolment?
    /// See `classWithoutCredit`, which needs its attempts to be loaded.
    package var otherClass: OtherClass?
    /// Whether they are a learner in more than one class that has not ended.
    package private(set) var hasSeveralClasses = false
    /// See `Schedule.solutionsWithheldUntil`.
    package private(set) var solutionsWithheldUntil: Int64?
    /// When the last exam on this lab closes for everybody.
    private var lastExamCloses: Int64?
    private var hintsWithheldUntil = Int64.min
    /// Set by an exam in another of their classes, or by a class that awaits its rules.
    private var block: Block?

    package private(set) var attendsClass = false
    /// Whether written answers may be graded without a closing date, now or once the lab is assigned.
    private var isGradedWithoutEnd = false

    /// See `classesLimitingPractice`, with the last second for which that holds.
    private var practiceLimits: [ClassID: Int64] = [:]

    /// Unrestricted access.
    package init() {}

    /// - Parameters:
    ///   - chosen: The class in which the lab is opened.
    ///   - classes: At least those in which the person is a learner.
    package init(of person: Person, lab: String, in chosen: ScheduledClass?, classes: [ScheduledClass]) {
        enrolment = chosen.flatMap { Enrolment(of: person, lab: lab, in: $0) }
        otherClass = OtherClass(for: lab, besides: enrolment, among: classes)
        hasSeveralClasses = classes.count { $0.membership.role == .learner && !$0.hasEnded } > 1
        // A class that has chosen the lab is not blocked by an exam that is over, as for a learner who repeats a course.
        let isChosen: Bool =
            chosen.map { !$0.hasEnded && ($0.membership.role > .learner || $0.schedule.hasChosen(lab)) } ?? false
        for other in classes where other.membership.role == .learner {
            attendsClass = true
            if !other.hasEnded {
                let isEndless = other.schedule.assignment(of: lab).map {
                    $0.isGraded && $0.due == nil && $0.solutions != .open
                }
                if isEndless ?? (enrolment == nil) { isGradedWithoutEnd = true }
            }
            if other.labClass.awaitsRules, !other.hasEnded, enrolment == nil || enrolment?.classID == other.labClass.id
            {
                block = Block(reason: "Your instructor has not opened \(other.labClass.name) yet.", until: .max)
            }
            guard let rules = other.schedule.assignment(of: lab), !other.hasEnded || !isChosen else { continue }
            let withheld: Int64 = other.schedule.solutionsWithheldUntil(for: lab) ?? .min
            if withheld > solutionsWithheldUntil ?? .min { solutionsWithheldUntil = withheld }
            let closes: Int64 = min(
                other.schedule.cutoffs(of: lab, for: person.id).closes ?? .max, other.labClass.ended ?? .max)
            if rules.isGraded, !rules.isExam, other.schedule.hasChosen(lab) {
                practiceLimits[other.labClass.id] = closes
            }
            if !rules.hasHints { hintsWithheldUntil = max(hintsWithheldUntil, closes, withheld) }
            guard rules.isExam else { continue }
            lastExamCloses = max(other.schedule.lastClose(of: lab) ?? .max, lastExamCloses ?? .min)
            // Two exams on one lab must not block each other.
            guard other.labClass.id != enrolment?.classID, enrolment?.assignment.isExam != true,
                case let until = isChosen ? closes : max(closes, withheld), until > block?.until ?? .min
            else { continue }
            let end: String = until > closes ? "its solutions are released" : "the exam closes"
            block = Block(
                reason:
                    "This lab is an exam in \(other.labClass.name). Until \(end), you cannot open it outside the exam.",
                until: until)
        }
    }

    /// The assignment whose rules apply; nil for staff.
    package var learnerEnrolment: Enrolment? { enrolment?.role == .learner ? enrolment : nil }

    /// The class in which the learner may expect a graded attempt to count, although it does not.
    package func classWithoutCredit(forAttempt id: Int64?) -> OtherClass? {
        otherClass.flatMap { other in other.countedAttempts.contains { $0 == id } ? nil : other }
    }

    /// Tells the learner that a graded attempt earns nothing, because of a limit or because their class has ended.
    package func uncountedNotice(forAttempt id: Int64?) -> String? {
        guard let enrolment else { return otherClass?.notice }
        return enrolment.limitNotice(forAttempt: id)
    }

    package func offersSolutions(now: Int64) -> Bool { now > solutionsWithheldUntil ?? .min }

    /// The classes in which the learner can still earn points. The demo and practice show the solutions for free, so
    /// they need `ClassStore.startPractice`.
    package func classesLimitingPractice(now: Int64) -> [ClassID] {
        practiceLimits.filter { now <= $0.value }.keys.sorted()
    }

    /// Unlike a solution, a model answer costs no points, so it is withheld for as long as copying it could earn some.
    package func offersModelAnswers(now: Int64) -> Bool { offersSolutions(now: now) && !isGradedWithoutEnd }

    /// Whether an exam on the lab has yet to close for everybody. Until then no submission is offered, because it would
    /// reveal its seed.
    package func hasExam(now: Int64) -> Bool { now <= lastExamCloses ?? .min }

    /// A lab's thumbnail shows its solved state.
    package func hidesThumbnail(now: Int64) -> Bool {
        hasExam(now: now) || lastExamCloses != nil && !offersSolutions(now: now) || now <= block?.until ?? .min
    }

    package func limits(now: Int64) -> InputLimits {
        var limits = InputLimits()
        limits.allowsSolutions = offersSolutions(now: now)
        limits.allowsModelAnswers = offersModelAnswers(now: now)
        limits.allowsIncident = limits.allowsSolutions || lastExamCloses == nil
        limits.allowsHints = now > hintsWithheldUntil
        guard let own = learnerEnrolment else { return limits }
        limits.deadlines = [own.cutoffs.due, own.cutoffs.closes].compactMap(\.self)
        // Further answers would reveal the right ones.
        if own.assignment.isExam, !limits.allowsSolutions { limits.end = own.cutoffs.closes }
        return limits
    }

    package enum ClosedReason {
        case timeIsUp
        case other(String)

        package var text: String { if case .other(let text) = self { text } else { InputLimits.timeIsUp } }
    }

    /// Why the lab cannot be opened at all; nil if it can.
    package func closedReason(now: Int64) -> ClosedReason? {
        if let block, now <= block.until { return .other(block.reason) }
        guard let own = learnerEnrolment else { return nil }
        if own.hasEnded { return .other("The class \(own.className) has ended.") }
        if let opens = own.assignment.opens, now < opens {
            return .other("This lab opens on \(own.dates.text(opens)).")
        }
        guard limits(now: now).isTimeUp(now: now) else { return nil }
        return own.isLimited && own.startedModes.isEmpty ? .other("This exam has closed.") : .timeIsUp
    }

    /// Why the lab cannot be opened in this way; nil if it can.
    package func refusal(toOpen mode: Mode, isPractice: Bool, now: Int64) -> String? {
        if let reason = closedReason(now: now) { return reason.text }
        if mode == .demo || isPractice, !offersSolutions(now: now) {
            let subject: String = mode == .demo ? "The demo" : "Practice"
            return "\(subject) is not available until the solutions of this lab are released."
        }
        guard let own = learnerEnrolment, !own.assignment.modes.contains(mode) else { return nil }
        return "This assignment does not allow \(mode.rawValue) mode."
    }

    /// The lab's modes that can be opened now.
    package func modes(of lab: Lab, now: Int64) -> [Mode] {
        lab.modes.filter { mode in
            let canStart: Bool = enrolment.map { $0.hasAttemptsLeft || $0.startedModes.contains(mode) } ?? true
            return refusal(toOpen: mode, isPractice: false, now: now) == nil && (canStart || !mode.counts)
        }
    }

    /// The scope of an attempt. Practice belongs to no assignment.
    package func scope(isPractice: Bool) -> AttemptScope? {
        isPractice ? nil : enrolment?.scope ?? (attendsClass ? .unassigned : nil)
    }
}

extension ClassStore {
    /// Looks up a learner's access for a command that uses a server's store. An unknown learner is unrestricted.
    ///
    /// - Parameter className: The name or join code of the class; nil for the default one.
    package func access(of learner: String, to lab: String, className: String? = nil) throws(StoreError) -> LabAccess {
        let person: Person? = try progress.person(learner: learner)
        var classes: [ScheduledClass] = []
        if let person { classes = try scheduledClasses(of: person) }
        let named: [ScheduledClass] = classes.filter { scheduled in
            className.map { name in
                LearnerName.key(name) == LearnerName.key(scheduled.labClass.name)
                    || JoinCode(name) == scheduled.labClass.code
            } ?? true
        }.assigning(lab)
        if let className, named.isEmpty {
            let names: [String] = classes.assigning(lab).map { "\"\($0.labClass.name)\"" }
            let advice: String = names.isEmpty ? "Omit --class." : "Choose \(listed(names, "or"))."
            throw .rejected("You are not in an active class named \"\(className)\" that assigns \(lab). \(advice)")
        }
        guard let person else { return LabAccess() }
        var access = LabAccess(of: person, lab: lab, in: named.last, classes: classes)
        if access.enrolment?.isLimited == true {
            try access.enrolment?.loadAttempts(of: person, lab: lab, in: progress)
        }
        try access.otherClass?.loadAttempts(of: person, lab: lab, in: progress)
        return access
    }
}
