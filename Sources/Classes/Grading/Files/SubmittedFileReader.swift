import Foundation
import LabEngine
import SystemIO

/// Reads the files to grade. The files of an archive are read in one pass.
package final class SubmittedFileReader {
    private var archive: (path: String, entries: ArchiveEntries)?

    /// Nil if the file cannot be read, or is larger than a submission can be.
    func bytes(_ file: SubmittedFile) throws(Archive.ReadError) -> [UInt8]? {
        if case .bytes(let data) = file.content { return Array(data) }
        guard !file.entries.isEmpty else { return Self.contents(of: file.path) }
        if archive?.path != file.path {
            archive = (file.path, ArchiveEntries { () throws(Archive.ReadError) in try Archive(path: file.path) })
        }
        return try archive?.entries.bytes(file.entries[...])
    }

    package static func contents(of path: String) -> [UInt8]? {
        let target = URL(filePath: path).resolvingSymlinksInPath().path
        let size = (try? FileManager.default.attributesOfItem(atPath: target))?[.size] as? Int
        guard let size, size <= Submission.limitBytes else { return nil }
        return FileManager.default.contents(atPath: path).map(Array.init)
    }
}

/// Reads an archive's entries by index. If they are requested in order, each is unpacked only once.
private final class ArchiveEntries {
    private let open: () throws(Archive.ReadError) -> Archive
    private var archive: Archive?
    /// The index of the next entry.
    private var next = 0
    private var inner: (number: Int, entries: ArchiveEntries)?

    init(_ open: @escaping () throws(Archive.ReadError) -> Archive) {
        self.open = open
    }

    /// Reads an entry. `numbers` has its index at each level of nested archives.
    func bytes(_ numbers: ArraySlice<Int>) throws(Archive.ReadError) -> [UInt8] {
        let number = numbers[numbers.startIndex]
        guard numbers.count > 1 else { return try bytes(number) }
        if inner?.number != number {
            let content = try bytes(number)
            inner = (number, ArchiveEntries { () throws(Archive.ReadError) in try Archive(bytes: content) })
        }
        return try inner?.entries.bytes(numbers.dropFirst()) ?? []
    }

    private func bytes(_ number: Int) throws(Archive.ReadError) -> [UInt8] {
        if archive == nil || number < next { (archive, next) = (try open(), 0) }
        while next <= number {
            guard try archive?.next() != nil else {
                throw Archive.ReadError(reason: "it changed while it was being read")
            }
            next += 1
        }
        return try archive?.read(Submission.limitBytes + 1) ?? []
    }
}
