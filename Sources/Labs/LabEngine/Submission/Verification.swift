import LabFormat
import Wording

/// The result of verifying a submission.
package struct Verification: Sendable, Hashable, Codable {
    package var accepted: Bool
    /// Why it is refused, and what to do; nil where it is accepted.
    package var reason: String?
    package var lab: String?
    package var course: String?
    package var learner: String?
    /// The name that the work was recorded under, if it was handed in under another.
    package var recordedAs: String?
    /// The attempt's number, from 2; nil for the first attempt.
    package var attempt: Int?
    package var mode: String?
    package var behaviour: Int?
    package var logic: String?
    /// Set if the seed depends on the secret of a class.
    package var salt: String?
    package var labCase: String?
    package var inputs: Int?
    /// The points that a replay has confirmed, or that staff have accepted.
    package var points: Int?
    package var of: Int?
    package var steps: [StepResult]?
    /// Wall time of the last input in seconds since 1970, by the learner's clock.
    package var lastInput: Int64?
    package var activity: Activity?
    package var written: WrittenWork?
    /// What a check at the deadline would have added; nil unless that was asked for.
    package var uncheckedPoints: Int?
    /// Nil if the replay has earned every claim. Otherwise the work counts only if staff accept it.
    package var unconfirmed: [UnconfirmedStep]?

    package struct StepResult: Sendable, Hashable, Codable {
        package var id: String
        package var passed: Bool
        package var points: Int
        package var of: Int
        /// Nil unless it was given up.
        package var gaveUp: Bool?
    }

    package static func refused(_ reason: String, _ submission: Submission? = nil) -> Verification {
        let header = submission?.header
        return Verification(
            accepted: false, reason: reason, lab: header?.lab, course: header?.course, learner: submission?.learner,
            recordedAs: submission?.recordedAs, attempt: header?.attempt, mode: header?.mode,
            behaviour: header?.behaviour, logic: header?.logic)
    }
}

extension Submission {
    /// Who handed it in.
    package var learner: String { name ?? header.learner }
    /// Nil unless it was handed in under another name.
    package var recordedAs: String? { name == nil || name == header.learner ? nil : header.learner }
}

/// A verification, and what the submission was graded by.
package struct Grading: Sendable {
    package var verification: Verification
    /// Nil if it was refused before a lab was needed.
    package var source: String?
}

extension Grading {
    /// Replays a file against the editions that `find` gives for its header, the preferred one first.
    ///
    /// The first edition in which it earns the claimed points is used. If there is none, the result is that of the
    /// first in which it is unconfirmed, or else of the first. With `acceptsClaim`, unconfirmed work is accepted with the points that it claims.
    package init<Editions: Sequence<GradingEdition>>(
        _ bytes: [UInt8], checkingAt deadline: Int64? = nil, acceptsClaim: Bool = false,
        find: (JournalHeader) -> Editions
    ) {
        let submission: Submission
        do {
            submission = try Submission(bytes: bytes)
        } catch {
            self.init(verification: .refused(error.description))
            return
        }
        self.init(submission, checkingAt: deadline, acceptsClaim: acceptsClaim, find: find)
    }

    /// `watch` sees each replay, the accepted one last.
    package init<Editions: Sequence<GradingEdition>>(
        _ submission: Submission, checkingAt deadline: Int64? = nil, acceptsClaim: Bool = false,
        find: (JournalHeader) -> Editions,
        watch: (Session, ReplayEvent) -> Void = { _, _ in }
    ) {
        if let reason = submission.reasonNotToCount {
            self.init(verification: .refused(reason, submission))
            return
        }
        let editions = find(submission.header)
        if let reason = submission.reasonToDoubtCase(in: editions.lazy.map(\.edition.lab)) {
            self.init(verification: .refused(reason, submission))
            return
        }
        var first: GradingEdition?
        var fallback = Verification.refused(
            "There is no lab \(submission.header.lab) here. Run verify in the folder that contains the labs, or pass that folder with --labs.",
            submission)
        for edition in editions {
            let verification = submission.verification(by: edition, checkingAt: deadline, watch: watch)
            if verification.accepted {
                self.init(verification: verification, source: edition.source)
                return
            }
            if first == nil || fallback.unconfirmed == nil && verification.unconfirmed != nil {
                first = edition
                fallback = verification
            }
        }
        if let first, acceptsClaim, fallback.unconfirmed != nil {
            fallback = submission.verification(by: first, checkingAt: deadline, acceptsClaim: true, watch: watch)
        }
        self.init(verification: fallback, source: first?.source)
    }
}

extension Submission {
    fileprivate var reasonNotToCount: String? {
        if header.practice { return "It is a practice run, started with --seed. Hand in a run without --seed." }
        if Mode(rawValue: header.mode)?.counts == false {
            return "It is a demonstration, which earns no points. Hand in a run in another mode."
        }
        // Anybody could add this header to a file, and then try all answers for free.
        if header.scoring == .deferred, !isStored {
            return "It is scored as an exam, which only its server can confirm. Use the grade in its class."
        }
        if let recordedAs, recordedAs != SessionIdentity.unnamed {
            return
                "It was recorded by \(recordedAs) but handed in by \(learner). Hand in your own work."
        }
        return nil
    }

    /// An attempt keeps its case in later editions, so its seed may have drawn it in any of the instructor's. The lab
    /// that the file carries proves nothing.
    fileprivate func reasonToDoubtCase(in labs: some Sequence<Lab>) -> String? {
        guard !isStored, let id = header.labCase, labs.contains(where: { $0.labCase(id) != nil }),
            !labs.contains(where: { $0.drawnCase(seed: header.seed.value)?.id == id })
        else { return nil }
        return
            "Its case is not the one that its seed draws in \(header.lab). Either the file was edited, or it was started before a case was added. If you distributed such an edition, install its pack with shardlab add, or pass its folder with --labs."
    }

    fileprivate func verification(
        by graded: GradingEdition, checkingAt deadline: Int64?, acceptsClaim: Bool = false,
        watch: (Session, ReplayEvent) -> Void
    ) -> Verification {
        let lab = graded.edition.lab
        // Lines of an earlier behaviour may record any points, and a deadline can fall on any line.
        var replayed: [JournalLine] = []
        // A draft keeps the time at which it was typed, even if it was committed after late inputs.
        let lastOnTime = deadline.flatMap { due in lines.last { !$0.input.isWrite && $0.clock ?? .min <= due } }
        var unchecked: Int?
        var unconfirmedAtDeadline: [UnconfirmedStep] = []
        var session: Session
        let counting = { (session: Session) in acceptsClaim ? session.points : session.confirmedPoints }
        do {
            session = try Replay.session(
                lab, enhancements: graded.edition.enhancements, header: header, lines: lines, explains: false
            ) {
                watch($0, $1)
                guard case .done(var line, _) = $1 else { return }
                line.record.points = counting($0)
                replayed.append(line)
                guard line.n == lastOnTime?.n else { return }
                unchecked = $0.uncheckedPoints(given: $0.currentVerdicts)
                unconfirmedAtDeadline = $0.unconfirmedSteps
            }
        } catch {
            guard case .otherLogic = error else { return .refused(error.description, self) }
            return .refused(reasonInOtherEdition(graded), self)
        }
        if Journal.needsUpgrade(header, lines), let last = replayed.indices.last {
            session.keepScore(of: seal)
            replayed[last].record.points = counting(session)
        }
        let claimed = [seal.points, seal.of, seal.passed, seal.steps]
        guard claimed == [session.points, session.plan.points, session.passedSteps, session.plan.steps.count] else {
            if graded.logic != header.logic { return .refused(reasonInOtherEdition(graded), self) }
            return .refused(
                "It claims \(seal.points) of \(seal.of) points, and replays to \(session.confirmedPoints) of \(session.plan.points). Hand in the file as shardlab submit wrote it.",
                self)
        }
        // A step may have been earned again only after the deadline.
        let unconfirmed = session.unconfirmedSteps.isEmpty ? unconfirmedAtDeadline : session.unconfirmedSteps
        var verification =
            unconfirmed.isEmpty || acceptsClaim
            ? result(session, lines: replayed, unchecked: unchecked)
            : .refused(reasonNotToConfirm(unconfirmed, in: graded), self)
        verification.unconfirmed = unconfirmed.isEmpty ? nil : unconfirmed
        return verification
    }

    private func reasonNotToConfirm(_ steps: [UnconfirmedStep], in graded: GradingEdition) -> String {
        let behaviour = Journal.behaviours(header, lines).last { $0 < Behaviour.current } ?? header.behaviour
        let edition = graded.logic == header.logic ? "" : " in another edition of the lab"
        return "It was recorded by \(Release.name(withBehaviour: behaviour))\(edition). \(capitalised(steps.text))."
    }

    private func reasonInOtherEdition(_ graded: GradingEdition) -> String {
        guard let played = edition?.edition else {
            return ReplayError.otherLogic(lab: header.lab, journal: header.logic, current: graded.logic).description
        }
        return differences(of: played.lab, from: graded.edition.lab) + gain(in: graded.edition.lab)
    }

    private func differences(of played: Lab, from graded: Lab) -> String {
        let steps = LabDigest.changedSteps(of: played, since: graded).map { "\($0)" }
        let place =
            switch steps.count {
            case 0:
                played.attachedFiles == graded.attachedFiles
                    ? "its sandbox, variables or setup differ" : "its data files or scripts differ"
            case 1: "step \(steps[0]) differs"
            default: "steps \(steps.joined(separator: ", ")) differ"
            }
        return
            "It was made with another edition of \(header.lab), where its inputs give different results: \(place). If you distributed that edition, pass its folder with --labs."
    }

    /// Empty unless the inputs earn more in `lab`, as they do after a faulty check was corrected.
    private func gain(in lab: Lab) -> String {
        guard let session = try? Replay.regraded(in: lab, header: header, lines: lines), session.points > seal.points
        else { return "" }
        return
            " In your edition they earn \(session.points) of \(session.plan.points) points instead of \(seal.points): "
            + "the learner can open it, move their work there, and submit again."
    }

    private func result(_ session: Session, lines: [JournalLine], unchecked: Int?) -> Verification {
        let steps = session.plan.steps.map { step in
            Verification.StepResult(
                id: step.id, passed: session.hasPassed(step: step.number),
                points: session.points(ofStep: step.number).points, of: step.points,
                gaveUp: session.hasGivenUp(step: step.number) ? true : nil)
        }
        return Verification(
            accepted: true, reason: nil, lab: header.lab, course: header.course, learner: learner,
            recordedAs: recordedAs, attempt: header.attempt, mode: header.mode, behaviour: header.behaviour,
            logic: header.logic, salt: header.salt, labCase: header.labCase,
            inputs: lines.count, points: session.points, of: session.plan.points, steps: steps,
            lastInput: lines.last?.clock, activity: Activity(lines, shown: session.plan.shownCommands),
            written: WrittenWork(session)?.following(askDigests, in: session.plan.lab), uncheckedPoints: unchecked)
    }
}

/// A lab that submissions may be graded by, and where it comes from.
package struct GradingEdition: Sendable {
    package let edition: LabEdition
    /// The lab's file, or the release that it came with.
    package let source: String
    /// The hash of what decides points.
    package let logic: String
    /// The behaviour of the last release that bundled it; nil if it is the instructor's.
    package let bundledUntil: Int?

    package init(_ edition: LabEdition, source: String, bundledUntil: Int? = nil) {
        self.bundledUntil = bundledUntil
        self.edition = edition
        logic = edition.logic
        self.source = source
    }
}
