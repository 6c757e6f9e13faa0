import Foundation
import LabEngine
import Synchronization
package import SystemIO

/// All that a call hands in, graded, without the files that are no submissions.
package struct HandIns {
    package private(set) var results: [VerifiedFile] = []
    /// Files that lay beside the submissions.
    private(set) var strays: [String] = []

    /// `showsProgress` draws a progress line on standard error.
    package init(_ names: [String], labs: String?, due: DueDate? = nil, showsProgress: Bool) throws(Problem) {
        let files = try HandedInFile.find(names)
        let done = Mutex(0)
        let progress = { @Sendable in "\(done.withLock { $0 }) of \(files.count) files verified" }
        let graded = ProgressLine.during(progress, isShown: showsProgress) {
            GradingProcess(labs: labs) { count in done.withLock { $0 = max($0, count) } }.grade(files)
        }
        for var result in graded {
            if result.isStray {
                strays.append(result.file)
                continue
            }
            if let due, result.verification.accepted, let activity = result.verification.activity {
                result.due = DuePoints(activity, of: result.verification.points ?? 0, until: due.seconds)
            }
            results.append(result)
        }
    }

    /// Names the files that were left out.
    package var remarks: [String] {
        guard !strays.isEmpty else { return [] }
        let named = strays.prefix(20).joined(separator: ", ")
        let more = strays.count > 20 ? " and \(strays.count - 20) more" : ""
        return [
            "Left out, because \(strays.count == 1 ? "it is no submission" : "they are no submissions"): \(named)\(more)."
        ]
    }
}
