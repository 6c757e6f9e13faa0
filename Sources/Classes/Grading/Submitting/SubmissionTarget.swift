import Foundation
import LabEngine
import SystemIO
import Wording

/// Where submissions are written. An existing file is only replaced by the same learner's work that is at least as good.
package enum SubmissionTarget {
    case file(String)
    /// Files are named after learner and lab, and numbered if that name is taken. Empty for names without a folder.
    case folder(String)

    /// A path that does not exist yet is a folder if it ends with a slash, or if `isForCourse`.
    package init(output: String?, isForCourse: Bool) {
        guard let output else {
            self = .folder("")
            return
        }
        let isFolder = FileFacts(output).map { $0.kind == .folder } ?? (isForCourse || output.hasSuffix("/"))
        self = isFolder ? .folder(output.hasSuffix("/") ? output : output + "/") : .file(output)
    }

    package struct Written: Equatable {
        package let path: String
        /// Why the file does not have its usual name.
        package let remark: String?
    }

    /// With `force`, a file is replaced whatever it holds. In a folder, other learners' submissions are kept even then.
    package func write(_ submission: PreparedSubmission, force: Bool = false) throws -> Written {
        let written = try destination(for: submission, force: force)
        if case .folder(let folder) = self, !folder.isEmpty {
            try? FileManager.default.createDirectory(atPath: folder, withIntermediateDirectories: true)
        }
        do {
            try OutputFile.write(submission.text, to: written.path)
        } catch {
            let reason = String(cString: strerror(error.code.rawValue))
            throw PlainError("Cannot write \(written.path): \(reason). Choose another file with -o.")
        }
        return written
    }

    private func destination(for submission: PreparedSubmission, force: Bool) throws -> Written {
        switch self {
        case .file(let path):
            if !force, let conflict = Conflict(at: path, with: submission) { throw conflict.error(path) }
            return Written(path: path, remark: nil)
        case .folder(let folder):
            var (path, number) = (folder + submission.fileName(), 1)
            var remark: String?
            while let conflict = Conflict(at: path, with: submission), !force || conflict.isOthersWork {
                if case .notASubmission = conflict { throw conflict.error(path) }
                remark = remark ?? "Kept \(path), which \(conflict.text)."
                number += 1
                path = folder + submission.fileName(number: number)
            }
            return Written(path: path, remark: remark)
        }
    }
}

/// What would be lost if a file were replaced.
private enum Conflict {
    case notASubmission
    case otherLearner(String)
    case otherLab(String)
    case morePoints(Int)

    /// Nil if nothing would. A damaged submission is worthless, and is replaced.
    init?(at path: String, with new: PreparedSubmission) {
        guard FileFacts(path)?.kind == .file else { return nil }
        let old: Submission
        do {
            guard let bytes = SubmittedFileReader.contents(of: path) else {
                self = .notASubmission
                return
            }
            guard !bytes.isEmpty else { return nil }
            old = try Submission(bytes: bytes)
        } catch {
            if case .otherVersion = error {} else if !error.isStray { return nil }
            self = .notASubmission
            return
        }
        let isNowNamed = old.learner == SessionIdentity.unnamed && old.header == new.session.journal.header
        if old.learner != new.learner, !isNowNamed {
            self = .otherLearner(old.learner)
        } else if old.header.lab != new.lab {
            self = .otherLab(old.header.lab)
        } else if old.seal.points > new.session.points {
            self = .morePoints(old.seal.points)
        } else {
            return nil
        }
    }

    var isOthersWork: Bool { if case .otherLearner = self { true } else { false } }

    var text: String {
        switch self {
        case .notASubmission: "is not a submission"
        case .otherLearner(let name): "is a submission by \(name)"
        case .otherLab(let lab): "is a submission for \(lab)"
        case .morePoints(let points): "is a better submission (\(counted(points, "point")))"
        }
    }

    func error(_ path: String) -> PlainError {
        PlainError("\(path) already exists and \(text). Choose another file with -o, or overwrite it with --force.")
    }
}
