import Foundation
import LabViews
import SystemIO

/// The folder of a recording. Only the `index.html` and the subfolder of an earlier recording are ever replaced.
package struct RecordingFolder {
    static let subfolder = "recording"
    private static let index = "index.html"

    private let path: String

    /// Checks that a recording may be written there; writes nothing yet.
    package init(_ path: String) throws {
        self.path = path
        guard FileFacts(path, isLink: true) != nil else { return }
        guard FileFacts(path)?.kind == .folder else { throw Self.refusal("\(path) is not a folder") }
        guard let names = try? FileManager.default.contentsOfDirectory(atPath: path) else {
            throw Self.refusal("Cannot read the folder \(path)")
        }
        guard StagingFolder.isUnused(names) || hasRecording else {
            throw Self.refusal("\(path) is not empty and was not written by shardlab export --playable")
        }
    }

    /// An earlier recording stays whole until all files have been written to a temporary folder.
    package func write(_ recording: Recording) throws {
        try StagingFolder.use(in: path) { try write(recording, through: $0) }
    }

    private func write(_ recording: Recording, through staging: String) throws {
        try write(Array(recording.index.utf8), to: "\(staging)/\(Self.index)")
        for (name, bytes) in recording.files.contents { try write(bytes, to: "\(staging)/\(Self.subfolder)/\(name)") }
        let target = "\(path)/\(Self.subfolder)"
        if FileFacts(target, isLink: true) != nil { try move(target, to: "\(staging)/earlier") }
        try move("\(staging)/\(Self.subfolder)", to: target)
        try move("\(staging)/\(Self.index)", to: "\(path)/\(Self.index)")
    }

    private var hasRecording: Bool {
        let file = "\(path)/\(Self.index)"
        guard FileFacts(file, isLink: true)?.kind == .file, let handle = FileHandle(forReadingAtPath: file) else {
            return false
        }
        defer { try? handle.close() }
        let head = (try? handle.read(upToCount: 1_024)) ?? Data()
        return String(decoding: head, as: UTF8.self).contains(RecordingPage.mark.source)
    }

    private func write(_ bytes: [UInt8], to file: String) throws {
        let url = URL(filePath: file)
        do {
            try FileManager.default.createDirectory(
                at: url.deletingLastPathComponent(), withIntermediateDirectories: true)
            try Data(bytes).write(to: url)
        } catch {
            let cause = (error as? CocoaError)?.underlying as? POSIXError
            throw failure(cause?.code.rawValue ?? EIO)
        }
    }

    private func move(_ source: String, to target: String) throws {
        if rename(source, target) != 0 { throw failure(errno) }
    }

    private func failure(_ code: Int32) -> PlainError {
        Self.refusal("Cannot write to \(path): \(String(cString: strerror(code)))")
    }

    private static func refusal(_ cause: String) -> PlainError {
        PlainError("\(cause). Choose another folder with -o.")
    }
}
