import Classroom
import LabEngine
package import LabFormat
package import LabLibrary
package import Storage
import SystemIO
import Wording

/// A learner's stored attempts, from which those to submit or report are chosen.
package struct LearnerWork {
    /// When work that was recorded without a name belongs to the learner.
    package enum UnnamedWork {
        /// Only if the learner has claimed it.
        case ifClaimed
        /// Also if the data folder has no named learners.
        case ifAlone
        /// The learner claims it now; the time is in seconds since 1970.
        case claim(clock: Int64)
    }

    /// The display name.
    package let learner: String
    /// What `--learner` needs in suggested commands.
    let argument: String
    private let owner: String
    let library: LabSearchPath
    let store: DataStore
    private let courseName: String
    /// Nil without a course, and for a name that is only a group's label.
    private let course: Course?
    private let rules: CourseRules
    private let mode: Mode?
    private let includesUnnamed: Bool

    /// - Parameters:
    ///   - owner: The `Person.learner`, or the name of somebody who is not stored.
    ///   - course: Only attempts that meet this course's rules count.
    ///   - mode: Only attempts in this mode count.
    package init(
        of owner: String, store: DataStore, library: LabSearchPath, course: String = "", mode: Mode? = nil,
        unnamed: UnnamedWork = .ifClaimed
    ) throws {
        (self.owner, self.store, self.library, courseName, self.mode) = (owner, store, library, course, mode)
        (learner, argument) = (try store.displayName(of: owner), try store.argument(for: owner))
        self.course = try library.course(named: course)
        rules = CourseRules(store: store, library: library)
        includesUnnamed = try Self.owns(unnamed, owner, store)
    }

    package func offersSolutions(of lab: String) throws -> Bool {
        try ClassStore(store).access(of: owner, to: lab, in: library).offersSolutions(now: WallTime.now())
    }

    private static func owns(_ unnamed: UnnamedWork, _ learner: String, _ store: DataStore) throws -> Bool {
        guard learner != SessionIdentity.unnamed, try hasUnnamedWork(store) else { return false }
        switch unnamed {
        case .ifAlone where try store.learners().count == 1: return true
        case .ifAlone, .ifClaimed: return try store.claimant() == learner
        case .claim(let clock):
            let claimant = try store.claimUnnamedWork(for: learner, clock: clock)
            guard claimant == learner else {
                throw PlainError(
                    "The work without a name has already been claimed by \(try store.displayName(of: claimant)).")
            }
            return true
        }
    }

    /// A rename gives the work a name, and nobody else can claim it then.
    private static func hasUnnamedWork(_ store: DataStore) throws -> Bool {
        try store.person(learner: SessionIdentity.unnamed)?.name == SessionIdentity.unnamed
    }

    /// Whether the learner has an attempt on the lab with this id that counts.
    package func hasWork(on lab: String) throws -> Bool {
        try summaries(on: lab).contains(where: counts)
    }

    /// The labs of the course on which the learner has work that counts, in the course's order.
    package func startedCourseLabs() throws -> [String] {
        try (course?.labs ?? []).map(\.lab.name).filter(hasWork)
    }

    /// Like `startedCourseLabs`, but throws an error with advice if there are none.
    package func courseLabs() throws -> [String] {
        guard let course else {
            if courseName.isEmpty { throw PlainError("Specify a lab, or a course with --course.") }
            _ = try library.course(played: courseName)
            throw PlainError("There is no course \"\(courseName)\". Specify a lab instead.")
        }
        let names = course.labs.map(\.lab.name)
        let labs = try startedCourseLabs()
        guard labs.isEmpty else { return labs }
        let advice =
            try claimAdvice(for: names)
            ?? "Start with: \(RunCall(learner: argument, course: courseName, labsPath: library.labsOption).text)"
        throw PlainError("\(learner) has no work that counts for the course \(course.id). \(advice)")
    }

    /// The attempts on a lab, which is given by its id or path.
    ///
    /// - Throws: an error if none counts; with `orPractice`, only if there is no practice either.
    package func attempts(on lab: String, orPractice: Bool = false) throws -> RankedAttempts {
        let id = LabPath.id(of: lab)
        let stored = try summaries(on: id)
        let all = try stored.map { RecordedAttempt($0.attempt, lines: try store.lines(of: $0.attempt)) }
        var counting = try zip(stored, all).filter { try counts($0.0) }.map(\.1)
        if counting.isEmpty, orPractice { counting = all.filter { !$0.header.isGraded } }
        guard let ranked = RankedAttempts(counting, among: all) else {
            throw PlainError(try reasonForNone(id, existing: all.map(\.header)))
        }
        return ranked
    }

    /// Oldest first.
    private func summaries(on lab: String) throws -> [AttemptSummary] {
        let owners = [owner] + (includesUnnamed ? [SessionIdentity.unnamed] : [])
        return try owners.flatMap { try store.summaries(learner: $0, lab: lab) }.sorted {
            $0.attempt.id < $1.attempt.id
        }
    }

    private func counts(_ summary: AttemptSummary) throws -> Bool {
        let header = summary.attempt.header
        guard header.isGraded, mode == nil || header.mode == mode?.rawValue else { return false }
        return try course.map { try rules.counts(summary, for: $0) } ?? true
    }

    private func reasonForNone(_ lab: String, existing: [JournalHeader]) throws -> String {
        let start =
            "Start with: \(RunCall(lab: lab, learner: argument, course: courseName, labsPath: library.labsOption).text)"
        let graded = existing.filter(\.isGraded)
        if let mode, let other = graded.first, !graded.contains(where: { $0.mode == mode.rawValue }) {
            return
                "\(learner) has only worked on \(lab) in \(other.mode) mode. Use --mode \(other.mode), or omit --mode."
        }
        if let course, !graded.isEmpty {
            let rule =
                !course.contains(lab: lab)
                ? "the lab is not part of it"
                : graded.contains(where: course.allowsMode)
                    ? "it was done in a modified copy of the lab"
                    : "the course requires \(listed(course.modes.filter(\.counts).map(\.rawValue), "or")) mode"
            return
                "The work of \(learner) on \(lab) does not count for the course \(course.id): \(rule). Omit --course to use it anyway."
        }
        if !existing.isEmpty { return "\(learner) has only practised \(lab), and practice does not count. \(start)" }
        if let advice = try claimAdvice(for: [lab]) { return "\(learner) has no work on \(lab). \(advice)" }
        guard library.folder(ofLab: lab) != nil else { return library.unknownLab(lab).message }
        return "\(learner) has no work on \(lab). \(start)"
    }

    /// Nil unless there is unclaimed work without a name on one of the labs.
    private func claimAdvice(for labs: [String]) throws -> String? {
        guard owner != SessionIdentity.unnamed, !includesUnnamed, try Self.hasUnnamedWork(store),
            try store.claimant() == nil,
            try store.summaries(learner: SessionIdentity.unnamed).contains(where: {
                labs.contains($0.attempt.header.lab)
            })
        else { return nil }
        return "Some work was recorded without a name. If it is yours, run shardlab submit with --claim."
    }
}
