import Classroom
package import LabEngine
import LabFormat
import LabLibrary
import Storage
import SystemIO
import Wording

/// A learner's work on a lab, replayed and ready to be written to a file.
package struct PreparedSubmission {
    /// The name in the file. It is the recorded one even after a rename or merge, because the seed authenticates only
    /// that name. Otherwise anybody could rename the file's learner and submit it.
    package let learner: String
    private let displayName: String
    /// What `--learner` needs to continue the best attempt.
    private let argument: String
    /// The best attempt, as its journal left it.
    package let session: Session
    package let text: String
    /// No edition that `verify` knows leads to these results, so the session uses the one that the learner played.
    package let isOtherEdition: Bool
    /// Attempts that belong in the file, but have another name, cannot be replayed or would make it too large.
    private let omittedAttempts: Int

    /// Who gets the file. A lab's source contains its solutions and answers.
    package enum Recipient: Sendable {
        /// Someone who can open the store, which holds the source anyway.
        case storeOwner
        /// A learner for whom the store's owner writes it. The file has no source.
        case otherLearner
        /// A learner who downloads it from a server. The file has no source.
        case visitor
    }

    /// `watch` observes the replay of the best attempt.
    package init(
        _ attempts: RankedAttempts, of work: LearnerWork, for recipient: Recipient,
        watch: (Session, ReplayEvent) -> Void = { _, _ in }
    ) throws {
        let editions = GradingEditions(library: work.library)
        let best = try ReplayedAttempt(attempts.best, work.store, editions, for: recipient, watch: watch)
        let recorded = attempts.best.header.learner
        let learner = recorded == SessionIdentity.unnamed ? work.learner : recorded
        let name = { (attempt: RecordedAttempt) in attempt.header.learner == learner ? nil : learner }
        let eligible = attempts.others.filter { [learner, SessionIdentity.unnamed].contains($0.header.learner) }
        var others = eligible.compactMap { attempt in
            try? Submission.text(
                of: ReplayedAttempt(attempt, work.store, editions, for: recipient).session,
                name: name(attempt))
        }
        // A store with classes is an instructor's, who may return the file to its learner.
        let classes = ClassStore(work.store)
        let hasSource =
            try recipient == .storeOwner && classes.classes().isEmpty
            && !classes.isPrivate(lab: attempts.best.header.lab)
        var text: String
        do {
            repeat {
                text = try Submission.text(
                    of: best.session, played: best.texts?.edition?.lab, edition: hasSource ? best.texts : nil,
                    name: name(attempts.best),
                    otherAttempts: others, otherHelp: attempts.otherHelp)
            } while text.utf8.count > Submission.limitBytes && others.popLast() != nil
        } catch {
            throw PlainError("\(error). This is a bug in shardlab. Please report it.", kind: .bug)
        }
        self.text = text
        (self.learner, displayName, session, isOtherEdition) = (
            learner, work.learner, best.session, best.isOtherEdition
        )
        argument = attempts.best.saved.owner == SessionIdentity.unnamed ? SessionIdentity.unnamed : work.argument
        omittedAttempts = attempts.others.count - others.count
    }

    package var lab: String { session.plan.lab.id }

    /// Such as `ada-scale-out-overview.submission`. A `number` above 1 is appended, to avoid a name collision.
    package func fileName(number: Int = 1) -> String {
        OutputFile.name(of: [displayName, lab]) + (number > 1 ? "-\(number)" : "") + ".submission"
    }

    /// Such as "scale-out/overview, 25 of 25 points, 3 of 3 steps passed."
    package var summary: String {
        "\(lab), \(session.points) of \(counted(session.plan.points, "point")), \(session.passedSteps) of \(session.plan.steps.count) steps passed."
    }

    /// What the learner should know before uploading the file. The arguments are repeated in suggested commands.
    package func remarks(dataOptions: [String], labsPath: String? = nil) -> [String] {
        let header = session.journal.header
        var remarks: [String] = WrittenPoints(of: session).map { [$0.remark] } ?? []
        if header.learner != learner {
            remarks.append("This work was recorded without a name, which is noted in the file.")
        }
        if learner != displayName {
            remarks.append("This work was recorded as \(learner), so verify shows that name.")
        }
        if session.isDoneUnchecked {
            let run = RunCall(
                lab: header.lab, learner: argument, course: header.course, mode: session.plan.mode,
                dataOptions: dataOptions, labsPath: labsPath)
            remarks.append(
                "Step \(session.stepNumber) is done but not checked, so it does not count. Type :check in the lab, then submit again: \(run.text)"
            )
        }
        if case let steps = session.unconfirmedSteps, !steps.isEmpty {
            remarks.append(
                "An earlier release recorded this work, and \(steps.text). Your instructor has to accept it.")
        }
        if isOtherEdition {
            remarks.append(
                "This work was done in another edition of \(lab), and gives different results in the current one. To verify it, pass that edition's folder with --labs."
            )
        }
        if omittedAttempts > 0 {
            remarks.append(
                "\(counted(omittedAttempts, "other attempt")) could not be included, so points from before a deadline may be missing."
            )
        }
        return remarks
    }
}

/// An attempt replayed with the edition that `verify` would use, or else with the one that the learner played.
private struct ReplayedAttempt {
    private(set) var session: Session
    /// The lab's texts as the learner played it; nil if they are lost.
    let texts: LogicTexts?
    let isOtherEdition: Bool

    init(
        _ attempt: RecordedAttempt, _ store: DataStore, _ editions: GradingEditions,
        for recipient: PreparedSubmission.Recipient,
        watch: (Session, ReplayEvent) -> Void = { _, _ in }
    ) throws {
        let (header, lines) = (attempt.header, attempt.lines)
        texts = try store.texts(logic: header.logic)
        let played = texts
        let known = editions.editions(header).first { known in
            known.logic == header.logic || known.edition.grades(like: played?.edition, header, lines)
        }
        isOtherEdition = known == nil
        guard let edition = known?.edition ?? texts?.edition else {
            throw PlainError(AttemptError.logicLost(lab: header.lab).description)
        }
        do {
            session = try Replay.session(
                edition.lab, enhancements: edition.enhancements, header: header, lines: lines, watch: watch)
        } catch {
            let failure = AttemptError.replay(error)
            throw PlainError(failure.description, kind: failure.isInternalError ? .bug : .invalidInput)
        }
        if recipient == .visitor {
            try store.commitDrafts(of: attempt.saved, to: &session, holdsLock: false)
            return
        }
        // Commands only read the store.
        for draft in try store.drafts(ofAttempt: attempt.saved.id) where session.accepts(draft) {
            _ = session.handle(draft.input, clock: draft.clock)
        }
    }
}
