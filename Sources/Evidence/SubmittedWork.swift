import Foundation
package import Grading
package import LabEngine
import LabFormat
package import LabLibrary
import SystemIO

/// The work in a submission, replayed for its page, and what `verify` says of it.
package struct SubmittedWork {
    package let submission: Submission
    package let verified: VerifiedFile
    package let session: Session
    package let evidence: EvidenceCollector
    /// The edition of the lab that the page shows.
    package let edition: String
    /// The first input that could not be repeated; nil if all were.
    package let stoppedAt: Int?

    /// Whether an argument names a file rather than a lab.
    package static func isFile(_ path: String) -> Bool {
        if path.hasSuffix(".submission") { return true }
        let type = try? FileManager.default.attributesOfItem(atPath: path)[.type] as? FileAttributeType
        return type == .typeRegular && !path.hasSuffix(".md")
    }

    /// - Parameter labs: The folder of labs to grade by, as with `verify --labs`.
    package init(file: String, labs: String?, library: LabSearchPath) throws {
        guard let bytes = HandedInContents.content(file) else {
            throw Problem("\(file) cannot be read. Name a file that shardlab submit wrote.")
        }
        do {
            submission = try Submission(bytes: bytes)
        } catch {
            throw Problem("\(file): \(error.description)")
        }
        let editions = try GradingEditions(folder: labs, library: library)
        let graded = GradingProcess(labs: labs).grade([HandedInFile(name: file, path: file)])
        guard let verified = graded.first, verified.verification.lab != nil else {
            throw Problem("\(file) takes too long to replay. See: shardlab verify \(RunCall.quoted(file))")
        }
        self.verified = verified
        let known = editions.editions(submission.header)
        if let graded = known.first(where: { $0.source == verified.gradedBy }), verified.verification.accepted {
            (session, evidence, stoppedAt) = try Self.replayed(submission, graded.edition, file)
            edition = "\(graded.source), edition \(graded.edition.name)"
            return
        }
        // Work that is refused is shown as it was played.
        guard let played = submission.edition?.edition ?? known.first?.edition else {
            throw Problem("\(file): \(verified.verification.reason ?? "Its lab is not known.")")
        }
        GradingProcess.limitMemory()
        GradingProcess.limitTime(to: GradingProcess.limitMinutes * 60)
        (session, evidence, stoppedAt) = try Self.replayed(submission, played, file)
        let source = known.first { $0.logic == played.logic }?.source
        edition = "\(source ?? "the learner's copy of \(submission.header.lab)"), edition \(played.name)"
    }

    /// Replays all inputs, or those before the first that leads to another result.
    private static func replayed(
        _ submission: Submission, _ edition: LabEdition, _ file: String
    ) throws(Problem) -> (Session, EvidenceCollector, Int?) {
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
                guard let held = error.heldLines, held < count else { throw Problem("\(file): \(error.description)") }
                count = held
            }
        }
    }
}

extension ReplayError {
    /// How many lines can be replayed; nil where the cause is not a line.
    fileprivate var heldLines: Int? {
        switch self {
        case .differs(let line, _), .notCarriedOver(let line, _): max(line - 1, 0)
        case .continuesElsewhere(let lines, _, _, _, _): lines
        default: nil
        }
    }
}
