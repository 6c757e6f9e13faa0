import Foundation
import LabEngine
import SystemIO

/// The file that a gradebook is written to. It is never one of the files that the gradebook is made from.
package struct GradebookFile {
    private let path: String

    /// - Parameter classList: The path of the roster.
    /// - Throws: an error if `path` is the roster, an archive or file to verify, or any submission.
    package init(_ path: String, classList: String?, files: [SubmittedFile]) throws {
        self.path = path
        guard let facts = FileFacts(path), facts.kind == .file else { return }
        // Files found in a folder do not count, because an earlier gradebook may be among the submissions.
        let inputs = files.filter { !$0.isDiscovered || !$0.entries.isEmpty || $0.failure != nil }.map(\.path)
        let isInput = Set(inputs + [classList].compactMap(\.self)).contains {
            FileFacts($0)?.isSameFile(as: facts) == true
        }
        guard !isInput, !Self.holdsSubmission(path) else {
            throw PlainError(
                "Refusing to overwrite \(path), which is an input or a submission. Choose another file with --csv.")
        }
    }

    private static func holdsSubmission(_ path: String) -> Bool {
        do {
            _ = try Submission(bytes: SubmittedFileReader.contents(of: path) ?? [])
            return true
        } catch {
            return !error.isStray
        }
    }

    package func write(_ csv: String) throws {
        do {
            try OutputFile.write(csv, to: path)
        } catch {
            let reason = String(cString: strerror(error.code.rawValue))
            throw PlainError("Cannot write \(path): \(reason). Choose another file with --csv.")
        }
    }
}
