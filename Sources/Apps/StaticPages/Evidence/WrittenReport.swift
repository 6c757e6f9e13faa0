import LabEngine
import LabFormat
import LabViews
import Wording

/// What was written, as text or JSON.
package struct WrittenReport: Encodable {
    package let folder: String
    let files: [String]
    let learner: String
    let lab: String
    let points: Int
    let of: Int
    let passed: Int
    let steps: Int
    let digest: String?
    /// Whether `verify` accepts the submission, and why not.
    let accepted: Bool?
    let reason: String?

    init(_ evidence: WorkEvidence, folder: String, files: [String]) {
        let (session, verification) = (evidence.session, evidence.report.verification)
        (self.folder, self.files) = (folder, files)
        (learner, lab, digest) = (evidence.report.learner, session.plan.lab.id, evidence.digest)
        (points, of) = (session.points, session.plan.points)
        (passed, steps) = (session.passedSteps, session.plan.steps.count)
        (accepted, reason) = (verification.map { $0.refusal == nil }, verification?.refusal)
    }

    package var line: String {
        "\(folder): \(files.joined(separator: ", ")). \(lab), \(points) of \(counted(of, "point")), \(passed) of \(steps) steps passed."
            + (reason.map { " verify refuses it: \($0)" } ?? "")
    }
}
