import Foundation
import LabEngine
package import SystemIO

/// A file to grade: on disk, in an archive, or from a data folder.
package struct SubmittedFile: Codable, Sendable, Hashable {
    /// The name used in messages.
    package var name: String
    package var path: String
    /// The entry's index at each level of nested archives; empty for a file that is not in an archive.
    var entries: [Int] = []
    /// Whether it was found in a folder or an archive, which may also contain unrelated files.
    var isDiscovered = false
    /// Why it cannot be read, if that is known already.
    var failure: String?
    /// Set if it is not on disk.
    var content: Content?
    /// The replay also runs a check at the deadline.
    var deadlines: Deadlines?
    /// Like `deadlines`, for an upload.
    var dueInClass: Int64?
    /// The name that extensions refer to, if it is not the one in the work.
    var owner: String?
    /// Whether it counts with the points that it claims even if there is a doubt.
    var isAcceptedByStaff: Bool = false
    /// Whether a class has stored it. The class then decides which editions count.
    var isInClass: Bool = false

    enum Content: Codable, Hashable {
        case bytes(Data)
        /// A stored attempt, with the lab as it was played.
        case journal(JournalHeader, [JournalLine], LogicTexts?)
    }

    package init(name: String, path: String, entries: [Int] = [], isDiscovered: Bool = false, failure: String? = nil) {
        self.name = name
        self.path = path
        self.entries = entries
        self.isDiscovered = isDiscovered
        self.failure = failure
    }

    /// - Parameter owner: The learner, for stored work.
    func applying(_ rules: VerifyRules, owner: String? = nil) -> SubmittedFile {
        var file = self
        file.deadlines = rules.deadlines
        file.owner = owner
        file.isAcceptedByStaff = rules.accepts(owner ?? name)
        return file
    }

    static let maxFiles = 10_000

    /// The files with these paths, and everything in folders and archives, sorted, without hidden files.
    package static func find(_ names: [String]) throws(PlainError) -> [SubmittedFile] {
        var files: [SubmittedFile] = []
        for name in names {
            var isFolder: ObjCBool = false
            let exists = FileManager.default.fileExists(atPath: name, isDirectory: &isFolder)
            if exists, isFolder.boolValue {
                files += try found(in: name)
            } else {
                files += entries(of: SubmittedFile(name: name, path: name))
            }
            guard files.count <= maxFiles else {
                throw PlainError(
                    "\(name) contains more than \(maxFiles) files. Specify the folder that holds the submissions.")
            }
        }
        return files
    }

    private static func found(in folder: String) throws(PlainError) -> [SubmittedFile] {
        let root = folder.hasSuffix("/") ? folder : folder + "/"
        var paths: [String] = []
        let walk = FileManager.default.enumerator(atPath: folder)
        while let path = walk?.nextObject() as? String {
            if EntryName.isHidden(path) {
                walk?.skipDescendants()
            } else if isFile(root + path) {
                paths.append(path)
            }
            guard paths.count <= maxFiles else { break }
        }
        return paths.sorted { $0.compare($1, options: .numeric) == .orderedAscending }.flatMap { path in
            entries(of: SubmittedFile(name: root + path, path: root + path, isDiscovered: true))
        }
    }

    /// Excludes pipes and devices, where reading might never end.
    private static func isFile(_ path: String) -> Bool { FileFacts(path)?.kind == .file }
}

/// Archives.
extension SubmittedFile {
    /// The maximum nesting of archives: learners submit zip files, and a platform's download zips those again.
    static let maxDepth = 2

    /// Whether an archive with this entry is an office document.
    static func marksDocument(_ entry: String) -> Bool { entry == "[Content_Types].xml" || entry == "mimetype" }

    /// The files in it if it is an archive; otherwise, and if it is an office document, the file itself.
    private static func entries(of file: SubmittedFile) -> [SubmittedFile] {
        guard isFile(file.path), let handle = FileHandle(forReadingAtPath: file.path),
            let head = try? handle.read(upToCount: Archive.headBytes), Archive.isArchive(Array(head))
        else { return [file] }
        return entries(of: file) { () throws(Archive.ReadError) in try Archive(path: file.path) }
    }

    private static func entries(
        of file: SubmittedFile, open: () throws(Archive.ReadError) -> Archive
    ) -> [SubmittedFile] {
        var found: [SubmittedFile] = []
        do throws(Archive.ReadError) {
            let archive = try open()
            var number = 0
            while let entry = try archive.next() {
                defer { number += 1 }
                if marksDocument(entry.name) { return [file] }
                guard entry.isFile, !EntryName.isHidden(entry.name) else { continue }
                // A single compressed file has one entry named "data", so it keeps the file's name.
                let entryName = entry.name.hasPrefix("./") ? String(entry.name.dropFirst(2)) : entry.name
                let name = entryName == "data" && number == 0 ? file.name : "\(file.name)/\(entryName)"
                let inner = SubmittedFile(
                    name: name, path: file.path, entries: file.entries + [number], isDiscovered: true)
                found += try entries(of: inner, archive)
                guard found.count <= maxFiles else {
                    throw Archive.ReadError(reason: "it holds more than \(maxFiles) files")
                }
            }
            if let damage = archive.damage { throw damage }
        } catch {
            var damaged = file
            damaged.failure = "Part of the archive cannot be read: \(error.reason)."
            found.append(damaged)
        }
        return found
    }

    /// The archive's current entry, or the files in that entry if it is itself an archive.
    private static func entries(
        of file: SubmittedFile, _ archive: Archive
    ) throws(Archive.ReadError) -> [SubmittedFile] {
        guard file.entries.count < maxDepth, let head = try? archive.read(Archive.headBytes), Archive.isArchive(head)
        else { return [file] }
        let bytes = head + (try archive.read(Submission.limitBytes))
        guard bytes.count <= Submission.limitBytes else { return [file] }
        return entries(of: file) { () throws(Archive.ReadError) in try Archive(bytes: bytes) }
    }
}
