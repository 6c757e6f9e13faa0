import Grading
import LabEngine
import LabFormat
import LabLibrary
import SystemIO

/// The work in a submission, replayed for its page, and the verdict of `verify`.
struct SubmittedWork {
    let submission: Submission
    let verified: VerifiedFile
    let session: Session
    let evidence: EvidenceCollector
    /// The edition of the lab that the page shows.
    let edition: String
    /// The first input that could not be replayed; nil if all were.
    let stoppedAt: Int?

    init(
        file: String, _ editions: GradingEditions, _ grader: Grader, beforeUntrustedReplay: () -> Void
    ) throws {
        guard let bytes = SubmittedFileReader.contents(of: file) else {
            throw PlainError("Cannot read \(file). Specify a file that shardlab submit wrote.")
        }
        do {
            submission = try Submission(bytes: bytes)
        } catch {
            throw PlainError("\(file): \(error.description)")
        }
        let graded = grader.grade([SubmittedFile(name: file, path: file)]).first
        guard let verified = graded, verified.verification.lab != nil else {
            throw PlainError("\(file): \(graded?.verification.reason ?? "The replay failed.")")
        }
        self.verified = verified
        let known = Array(editions.editions(submission.header))
        let accepted = known.first { verified.verification.accepted && $0.source == verified.gradedBy }
        // A refused submission is shown with the edition that it was played in.
        let played: LabEdition? = submission.edition?.edition(withFilesOf: known.map(\.edition))
        guard let shown = accepted?.edition ?? played ?? known.first?.edition else {
            throw PlainError("\(file): \(verified.verification.reason ?? "Its lab is unknown.")")
        }
        if accepted == nil { beforeUntrustedReplay() }
        (session, evidence, stoppedAt) = try Self.replayed(submission, shown, file)
        edition = shown.label(among: known)
    }

    /// Replays all inputs, or those before the first whose result differs from the record.
    private static func replayed(
        _ submission: Submission, _ edition: LabEdition, _ file: String
    ) throws -> (Session, EvidenceCollector, Int?) {
        var count = submission.lines.count
        while true {
            var evidence = EvidenceCollector()
            do throws(ReplayError) {
                let session = try Replay.session(
                    edition.lab, enhancements: edition.enhancements, header: submission.header,
                    lines: Array(submission.lines.prefix(count))
                ) { evidence.observe($0, $1) }
                return (session, evidence, count < submission.lines.count ? count + 1 : nil)
            } catch {
                guard let valid = error.validLines, valid < count else {
                    throw PlainError("\(file): \(error.description)")
                }
                count = valid
            }
        }
    }
}

extension ReplayError {
    /// How many lines can be replayed; nil where the cause is not a line.
    fileprivate var validLines: Int? {
        if case .differs(let line, _) = self { max(line - 1, 0) } else { nil }
    }
}
