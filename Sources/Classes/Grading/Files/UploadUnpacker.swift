package import Classroom
import Foundation
import SystemIO

/// Takes the files out of what an instructor has uploaded: single files and archives, also archives in an archive.
package struct UploadUnpacker {
    package static let maxUploadBytes = 64 << 20
    package static let maxUnpackedBytes = 256 << 20
    package static let maxFiles = 10_000

    package private(set) var files: [NewUpload] = []
    private var remainingBytes: Int
    private var remainingEntries: Int
    private let limits: (bytes: Int, files: Int)

    /// Folders and hidden files take time too. An archive from the Finder has up to four entries for each file.
    private static let entriesPerFile = 5
    private static let maxNameLength = 255

    package init(maxBytes: Int = maxUnpackedBytes, maxFiles: Int = maxFiles) {
        limits = (maxBytes, maxFiles)
        (remainingBytes, remainingEntries) = (maxBytes, maxFiles * Self.entriesPerFile)
    }

    /// - Throws: `PlainError` if a limit is exceeded, or if `bytes` are a damaged archive.
    package mutating func add(_ bytes: [UInt8], named name: String) throws {
        do {
            try add(bytes, named: name, depth: 0)
        } catch let error as Archive.ReadError {
            throw PlainError("\(name) cannot be unpacked: \(error.reason).")
        }
    }

    private mutating func add(_ bytes: [UInt8], named name: String, depth: Int) throws {
        if depth < SubmittedFile.maxDepth, Archive.isArchive(bytes) {
            let count = files.count
            do {
                if try addEntries(of: Archive(bytes: bytes), named: name, depth: depth) { return }
            } catch is Archive.ReadError where depth > 0 {
                // One learner's damaged archive is refused like any other file that is not a submission.
            }
            files.removeLast(files.count - count)
        }
        guard files.count < limits.files else { throw tooManyFiles }
        files.append(NewUpload(name: name, bytes: bytes))
    }

    /// False for an office document.
    private mutating func addEntries(of archive: Archive, named name: String, depth: Int) throws -> Bool {
        while let entry = try archive.next() {
            if SubmittedFile.marksDocument(entry.name) { return false }
            remainingEntries -= 1
            guard remainingEntries >= 0 else { throw tooManyFiles }
            guard entry.sizeBytes <= remainingBytes else { throw tooLarge }
            // Skipping an entry of a compressed stream takes as long as reading it, so every entry counts.
            let bytes = try archive.read(remainingBytes + 1)
            remainingBytes -= bytes.count
            guard remainingBytes >= 0 else { throw tooLarge }
            guard entry.isFile, !EntryName.isHidden(entry.name) else { continue }
            try add(bytes, named: Self.name(of: entry.name, in: name), depth: depth + 1)
        }
        if let damage = archive.damage { throw damage }
        return true
    }

    /// A single compressed file has an entry named "data".
    private static func name(of entry: String, in archive: String) -> String {
        guard entry != "data" else { return archive }
        let visible = entry.trimmingPrefix("./").unicodeScalars.filter {
            $0.properties.generalCategory != .control && !$0.properties.isBidiControl
        }
        return archive + "/" + String(String.UnicodeScalarView(visible.prefix(maxNameLength)))
    }

    private var tooManyFiles: PlainError {
        PlainError("The upload has more than \(limits.files) files. Upload them in several parts.")
    }

    private var tooLarge: PlainError {
        PlainError("The upload unpacks to more than \(limits.bytes >> 20) MiB. Upload it in several parts.")
    }
}
