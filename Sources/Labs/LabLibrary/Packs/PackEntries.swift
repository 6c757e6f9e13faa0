import Foundation
import SystemIO

/// Unpacks a zip file in memory, within the limits of a pack.
enum PackEntries {
    struct Entry {
        /// The parts of its path, without `.` and `..`.
        let parts: [String]
        /// Nil for a link or a special file.
        let bytes: [UInt8]?

        var path: String { parts.joined(separator: "/") }
    }

    /// In a zip file with 64-bit records, the usual record has this in place of the number of entries.
    private static let unknownCount = 0xFFFF

    /// These limits apply to every entry, even outside the labs folder, and bound the time spent on names.
    private static let maxNameBytes = 2 * PackLimits.maxPathBytes
    private static let maxNameParts = 3 * PackLimits.maxDepth

    /// Unpacks the entries, without folders and hidden files.
    static func read(_ bytes: [UInt8]) throws(PackProblem) -> [Entry] {
        guard bytes.count <= PackLimits.maxBytes else { throw .tooLarge }
        guard bytes.starts(with: "PK".utf8) else { throw .notZip }
        guard let stated = Archive.zipEntryCount(bytes) else { throw .damaged("its end is missing") }
        guard stated <= PackLimits.maxEntries || stated == unknownCount else { throw .tooManyEntries }
        do {
            let count = try checkHeaders(Archive(bytes: bytes, isZipOnly: true))
            guard count == stated || stated == unknownCount else { throw PackProblem.damaged("files are missing") }
            return try unpack(Archive(bytes: bytes, isZipOnly: true))
        } catch let error as Archive.ReadError {
            let isEncrypted = ["passphrase", "encrypt"].contains { error.reason.lowercased().mentions($0) }
            throw isEncrypted ? .encrypted : .damaged(error.reason)
        } catch {
            throw error as? PackProblem ?? .damaged("\(error)")
        }
    }

    /// Validates the headers before anything is unpacked. Returns the number of entries.
    private static func checkHeaders(_ archive: Archive) throws -> Int {
        var (count, size) = (0, 0)
        while let entry = try archive.next() {
            count += 1
            size += entry.sizeBytes
            guard count <= PackLimits.maxEntries else { throw PackProblem.tooManyEntries }
            guard size <= PackLimits.maxUnpackedBytes else { throw PackProblem.unpacksTooLarge }
            _ = try parts(of: entry.name)
        }
        if let damage = archive.damage { throw damage }
        return count
    }

    private static func unpack(_ archive: Archive) throws -> [Entry] {
        var entries: [Entry] = []
        var remainingBytes = PackLimits.maxUnpackedBytes
        while let entry = try archive.next() {
            let parts = try parts(of: entry.name)
            // Some Windows programs mark a folder only by a backslash at its end.
            guard !entry.isFolder, !entry.name.hasSuffix("\\"), !parts.isEmpty,
                !EntryName.isHidden(parts.joined(separator: "/"))
            else { continue }
            // The declared size may be wrong.
            let bytes = entry.isFile ? try archive.read(remainingBytes + 1) : nil
            remainingBytes -= bytes?.count ?? 0
            guard remainingBytes >= 0 else { throw PackProblem.unpacksTooLarge }
            entries.append(Entry(parts: parts, bytes: bytes))
        }
        return entries
    }

    /// Windows may separate the parts with backslashes, and macOS writes accents as separate characters.
    private static func parts(of name: String) throws(PackProblem) -> [String] {
        guard name.utf8.count <= maxNameBytes else { throw .pathTooLong(name) }
        let isSeparator = { (byte: UInt8) in byte == UInt8(ascii: "/") || byte == UInt8(ascii: "\\") }
        guard name.utf8.count(where: isSeparator) <= maxNameParts else { throw .pathTooDeep(name) }
        let composed = name.utf8.allSatisfy { $0 < 0x80 } ? name : name.precomposedStringWithCanonicalMapping
        let parts = composed.utf8.split(whereSeparator: isSeparator).map { String(decoding: $0, as: UTF8.self) }
        let hasDrive = name.utf8.dropFirst().first == UInt8(ascii: ":")
        guard name.utf8.first.map(isSeparator) != true, !hasDrive, !parts.contains("..") else {
            throw .outsideFolder(name)
        }
        return parts.filter { $0 != "." }
    }
}
