package import LabEngine
package import LabFormat
package import Progress
import SystemIO

/// Finds the attempt that a learner submits or reports, and replays it.
package struct SubmittedAttempt {
    package let library: LabSearchPath
    package let store: ProgressStore
    package let learner: String
    package let course: String
    /// Nil for any mode.
    package var mode: Mode?

    package init(library: LabSearchPath, store: ProgressStore, learner: String, course: String, mode: Mode? = nil) {
        self.library = library
        self.store = store
        self.learner = learner
        self.course = course
        self.mode = mode
    }

    /// The attempt on a lab with the most points; of several, the last begun.
    ///
    /// Only graded attempts are taken; with `orPractice`, others too if there is no graded one.
    package func best(_ lab: String, orPractice: Bool = false) throws(LibraryError) -> SavedAttempt {
        let id = LabPath.id(of: lab)
        let all = try LibraryError.wrapping { () throws(ProgressError) in try store.summaries(learner: learner) }
            .filter { $0.attempt.header.lab == id }
        let attempts = all.filter { summary in
            let header = summary.attempt.header
            return header.course == course && (mode == nil || header.mode == mode?.rawValue)
        }
        let counting = attempts.filter { Self.counts($0.attempt.header) }
        let candidates = counting.isEmpty && orPractice ? attempts : counting
        guard let best = candidates.max(by: { Self.rank($0) < Self.rank($1) }) else {
            throw LibraryError(reason(id, existing: all.map(\.attempt.header)))
        }
        return best.attempt
    }

    /// Why there is no attempt to take; it names those that exist under another option.
    private func reason(_ lab: String, existing: [JournalHeader]) -> String {
        let counting = existing.filter(Self.counts)
        let begin = RunCall(lab: lab, learner: learner, course: course).text
        if let other = counting.first(where: { $0.course != course }) {
            let remedy = other.course.isEmpty ? "Leave --course out." : "Add --course \(RunCall.quoted(other.course))."
            let place = other.course.isEmpty ? "outside a course" : "in the course \(other.course)"
            return "\(learner) has done \(lab) \(place). \(remedy)"
        }
        if let other = counting.first {
            return "\(learner) has done \(lab) in \(other.mode) mode. Take --mode \(other.mode), or leave --mode out."
        }
        if !existing.isEmpty {
            return "\(learner) has only practised \(lab), and practice does not count. Begin with: \(begin)"
        }
        guard library.folder(ofLab: lab) != nil else {
            return library.unknownLab(lab).message
        }
        return "\(learner) has no work on \(lab). Begin with: \(begin)"
    }

    private static func counts(_ header: JournalHeader) -> Bool {
        !header.practice && Mode(rawValue: header.mode)?.counts == true
    }

    private static func rank(_ summary: AttemptSummary) -> (Int, Int64) {
        (summary.last?.record.points ?? 0, summary.attempt.id)
    }

    /// An attempt's session as the journal left it.
    package struct Replayed {
        package let session: Session
        /// The lab's texts as the learner played it; nil if they are lost.
        package let texts: LogicTexts?
        /// No lab that `verify` knows leads to these results, so the session uses the edition that the learner played.
        package let isOtherEdition: Bool
    }

    /// Replays with the edition that `verify` would use, if one leads to the recorded results; `watch` is called after
    /// every line.
    package func replayed(
        _ attempt: SavedAttempt, watch: (Session, ReplayEvent) -> Void = { _, _ in }
    ) throws(LibraryError) -> Replayed {
        let (lines, texts) = try LibraryError.wrapping { () throws(ProgressError) in
            (try store.lines(of: attempt), try store.texts(logic: attempt.header.logic))
        }
        let header = attempt.header
        let known = try GradingEditions(folder: nil, library: library).editions(header).first { found in
            found.logic == header.logic || found.edition.replays(header, lines)
        }
        guard let edition = known?.edition ?? texts?.edition else {
            throw LibraryError(
                "The text of \(header.lab) with which you began is lost. Restore a copy of the progress file.")
        }
        do throws(ReplayError) {
            let session = try Replay.session(
                edition.lab, enhancements: edition.enhancements, header: header, lines: lines, watch: watch)
            return Replayed(session: session, texts: texts, isOtherEdition: known == nil)
        } catch {
            let fault = AttemptError.replay(error)
            throw LibraryError(fault.description, kind: fault.isInternalError ? .bug : .invalidInput)
        }
    }
}
