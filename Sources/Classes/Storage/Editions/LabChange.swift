package import LabEngine
import LabFormat

/// What happens to an attempt whose lab has changed since it was last open.
package enum LabChange: Sendable {
    /// It continues with the lab as it is now.
    case adopted
    /// Its results or its maximum would differ in the present lab, so it continues with the lab as it was.
    case keptOld

    /// It continues with the current lab, which grades as before: only the way of computing the hash has changed.
    case rehashed

    /// Nil where the logic of the lab is still the same; `played` is the edition that the attempt was begun with.
    init?(
        from saved: JournalHeader, to edition: LabEdition, _ present: JournalHeader, _ lines: [JournalLine],
        hasDrafts: Bool, played: LabEdition?
    ) {
        guard saved.logic != present.logic else { return nil }
        if played?.logic == edition.logic {
            self = .rehashed
        } else if saved.labCase != nil, edition.lab.labCase(saved.labCase) == nil {
            self = .keptOld
        } else {
            self = lines.isEmpty && !hasDrafts || edition.hasSameGrading(played, saved, lines) ? .adopted : .keptOld
        }
    }
}

extension LabEdition {
    /// Whether a journal's inputs lead to the recorded results in this edition, whichever it was made with.
    ///
    /// For lines that an earlier behaviour of the engine recorded, the results are the passed steps and the points.
    fileprivate func replays(_ header: JournalHeader, _ lines: [JournalLine]) -> Bool {
        replay(header, lines)?.matchesRecord == true
    }

    /// Like `replays`, but it also accepts differences that the journal has in `played` too: an upgrade has caused them.
    package func grades(like played: LabEdition?, _ header: JournalHeader, _ lines: [JournalLine]) -> Bool {
        guard let session = replay(header, lines) else { return false }
        return session.matchesRecord || played?.replay(header, lines)?.hasSameReplay(as: session) == true
    }

    /// Whether a journal also has the same maximum and the same unchecked points as in the edition that it was made with.
    fileprivate func hasSameGrading(_ played: LabEdition?, _ header: JournalHeader, _ lines: [JournalLine]) -> Bool {
        guard let played, header.isGraded else { return replays(header, lines) }
        guard played.lab.points(in: header.mode) == lab.points(in: header.mode),
            played.lab.writtenPoints(in: header.mode) == lab.writtenPoints(in: header.mode),
            !StepMapping(from: played.lab, to: lab).movesWrittenQuestions,
            let new = replay(header, lines), new.matchesRecord
        else {
            return false
        }
        guard !new.hasPassed(step: new.stepNumber), let old = played.replay(header, lines) else { return true }
        if Self.hasBegunStepBeforeUpgrade(header, lines),
            let index = played.lab.steps.firstIndex(where: { $0.id == old.step.id }),
            LabDigest.logic(played.lab, steps: index + 1) != LabDigest.logic(lab, steps: index + 1)
        {
            return false
        }
        let (newTasks, oldTasks) = (new.currentVerdicts, old.currentVerdicts)
        // Work in progress was planned for the old tasks, even if it has earned nothing yet.
        return newTasks.map(\.of).filter { $0 > 0 } == oldTasks.map(\.of).filter { $0 > 0 }
            && new.uncheckedPoints(given: newTasks) == old.uncheckedPoints(given: oldTasks)
    }

    /// Such work was planned for the old checks, and no instructor has decided to change them.
    private static func hasBegunStepBeforeUpgrade(_ header: JournalHeader, _ lines: [JournalLine]) -> Bool {
        let own = lines.drop { $0.record.step != lines.last?.record.step || $0.input == .next || $0.switchesBehaviour }
        return !own.isEmpty && (Journal.needsUpgrade(header, lines) || own.contains(where: \.switchesBehaviour))
    }

    private func replay(_ header: JournalHeader, _ lines: [JournalLine]) -> Session? {
        guard let session = try? Replay.session(lab, enhancements: enhancements, header: header, lines: lines) else {
            return nil
        }
        return session.points == lines.last?.record.points ?? 0 ? session : nil
    }
}
