import Foundation
package import LabEngine
import LabLibrary
import Wording

/// A submission's file and its verdict.
package struct VerifiedFile: Codable, Sendable {
    package var file: String
    package var verification: Verification
    /// The lab's file or release that it was graded by; nil if it was refused before one was needed.
    package var gradedBy: String?
    /// What counts if there is a due date.
    var due: DuePoints?
    /// The learner's clock was ahead of this machine's, so that no date can be trusted.
    var clockAhead: Bool?
    /// It could not be read at all.
    package var isUnreadable = false
    /// It was found beside submissions and is none.
    var isStray = false

    private enum CodingKeys: String, CodingKey {
        case file, gradedBy, due, clockAhead
        case verification = "result"
    }

    /// What clocks of two machines may differ by.
    private static let clockToleranceSeconds: Int64 = 600

    init(_ file: HandedInFile, _ contents: HandedInContents, _ editions: GradingEditions) {
        self.init(file, refusal: "It cannot be read. Name a file that shardlab submit wrote.")
        if let fault = file.fault {
            verification = .refused(fault)
            return
        }
        do throws(Archive.Fault) {
            guard let bytes = try contents.bytes(file) else {
                isUnreadable = true
                return
            }
            let grading = Grading(bytes) { editions.editions($0) }
            verification = grading.verification
            gradedBy = grading.source
            isStray = grading.isStray && file.isFound && !file.name.hasSuffix(".submission")
            let latest = Int64(Date().timeIntervalSince1970) + Self.clockToleranceSeconds
            if let ended = verification.activity?.ended, ended > latest { clockAhead = true }
        } catch {
            verification = .refused("It cannot be unpacked: \(error.reason).")
        }
    }

    /// A file whose replay was stopped.
    init(_ file: HandedInFile, refusal: String) {
        self.file = file.name
        verification = .refused(refusal)
    }

    /// The same verdict for work on this lab, and a refusal for accepted work on another.
    package func expected(on lab: String) -> VerifiedFile {
        guard verification.accepted, let found = verification.lab, found != lab else { return self }
        var refused = self
        refused.verification = .refused("It is work on \(found), not on \(lab).")
        refused.verification.learner = verification.learner
        refused.verification.lab = found
        refused.gradedBy = nil
        return refused
    }

    /// The points that count.
    package var points: Int { due?.points ?? verification.points ?? 0 }
}

/// Verdicts as text.
extension VerifiedFile {
    package var line: String { verdict + (gradedBy.map { " Graded by \($0)." } ?? "") + details }

    private var verdict: String {
        guard verification.accepted else { return "\(file): refused. \(verification.reason ?? "")" }
        let steps = verification.steps ?? []
        let course = verification.course.map { $0.isEmpty ? "" : " in \($0)" } ?? ""
        let recordedAs = verification.recordedAs.map { " (recorded as \($0))" } ?? ""
        let attempt = verification.attempt.map { ", attempt \($0)" } ?? ""
        return
            "\(file): \(verification.learner ?? "")\(recordedAs)\(course), \(verification.lab ?? "") (\(verification.mode ?? "")\(attempt)): "
            + "\(verification.points ?? 0) of \(counted(verification.of ?? 0, "point")), "
            + "\(steps.count { $0.passed }) of \(steps.count) steps passed."
    }

    /// When the points were reached, and which help was taken.
    private var details: String {
        guard let activity = verification.activity else { return "" }
        let help = HelpText.text(
            hints: activity.hints, revealedBlanks: activity.revealedBlanks, solutions: activity.solutions)
        let faults = [
            activity.clockWentBack ? "went back" : nil, clockAhead == true ? "is ahead of this machine's" : nil,
        ].compactMap(\.self)
        let clock = faults.isEmpty ? "" : " by a clock that \(faults.joined(separator: " and "))"
        let reached = activity.reached.map { " Reached on \(DateFormatting.wall($0))\(clock)." } ?? ""
        let late = due.flatMap(\.remark).map { " \($0)" } ?? ""
        return reached + late + (help.isEmpty ? "" : " Help taken: \(help).")
    }
}
