import DataFiles
import Foundation
import Wording

/// The files that a Markdown file can refer to: those in its own folder and below it.
package struct LabFiles: Sendable {
    package enum Problem: Error, Sendable, Hashable {
        /// The path is absolute, or leaves the folder through `..` or a symbolic link.
        case outsideFolder
        case missing
        /// A folder, a device, or a file without read permission.
        case unreadable
        case tooLarge(bytes: Int)
    }

    private let load: @Sendable (_ path: String, _ maxBytes: Int) -> Result<[UInt8], Problem>
    /// Nil for files in memory.
    private let folder: String?
    /// The files in memory.
    private let paths: [String]
    /// It also applies to the Markdown file itself.
    package var origin: LabOrigin = .current

    /// Used for a text that is not in a folder. Every lookup fails.
    package static let empty = LabFiles { _ in nil }

    /// Files in memory; `bytes` receives a normalised path. `paths` are only used for suggestions.
    package init(paths: [String] = [], _ bytes: @escaping @Sendable (String) -> [UInt8]?) {
        (folder, self.paths) = (nil, paths)
        load = { path, maxBytes in
            guard let found = bytes(path) else { return .failure(.missing) }
            return found.count > maxBytes ? .failure(.tooLarge(bytes: found.count)) : .success(found)
        }
    }

    /// The files in a folder on disk.
    package init(folder: String) {
        (self.folder, paths) = (folder.isEmpty ? "." : folder, [])
        load = { path, maxBytes in Self.read(path, in: folder, maxBytes: maxBytes) }
    }

    /// The files next to a file on disk.
    package init(besideFile path: String) {
        self.init(folder: URL(filePath: path).deletingLastPathComponent().path)
    }

    package func read(_ path: String, maxBytes: Int) -> Result<[UInt8], Problem> {
        guard let path = Self.normalized(path) else { return .failure(.outsideFolder) }
        return load(path, maxBytes).map { origin.isLegacy ? TextDecoding.convertingLegacy($0) : $0 }
    }

    /// Where a file is or would be on disk; nil for files in memory, and for a path that leaves the folder.
    package func diskPath(of path: String) -> String? {
        guard let folder, let path = Self.normalized(path) else { return nil }
        return "\(folder)/\(path)"
    }

    /// The files in the folder and below it, sorted. On disk, only the first few thousand, and neither `node_modules`
    /// nor a database's files.
    package func listing() -> [String] {
        guard let folder else { return paths }
        var (files, folders, remaining) = ([String](), [""][...], 5_000)
        while remaining > 0, let prefix = folders.popFirst() {
            let names = (try? FileManager.default.contentsOfDirectory(atPath: "\(folder)/\(prefix)")) ?? []
            if names.contains("WiredTiger"), !prefix.isEmpty { continue }
            for name in names.sorted().prefix(remaining) where !name.hasPrefix(".") && name != "node_modules" {
                var status = stat()
                guard lstat("\(folder)/\(prefix)\(name)", &status) == 0 else { continue }
                if status.st_mode & S_IFMT == S_IFDIR {
                    folders.append(prefix + name + "/")
                } else {
                    files.append(prefix + name)
                }
            }
            remaining -= names.count
        }
        return files.sorted()
    }

    /// A relative path without `.` and `..`; nil if it leaves the folder.
    package static func normalized(_ path: String) -> String? {
        guard path.utf8.first != Byte.slash, !path.utf8.contains(0) else { return nil }
        var parts: [String] = []
        for part in path.utf8.split(separator: Byte.slash).map({ String(decoding: $0, as: UTF8.self) }) {
            switch part {
            case ".": break
            case "..": if parts.popLast() == nil { return nil }
            default: parts.append(part)
            }
        }
        return parts.joined(separator: "/")
    }

    private static func read(_ path: String, in folder: String, maxBytes: Int) -> Result<[UInt8], Problem> {
        // Names in a pack are stored with composed accents, whichever form the text uses.
        guard let root = resolved(folder),
            let file = resolved("\(root)/\(path)") ?? resolved("\(root)/\(path.precomposedStringWithCanonicalMapping)")
        else { return .failure(.missing) }
        guard file.utf8.starts(with: (root == "/" ? root : root + "/").utf8) else {
            return .failure(file == root ? .unreadable : .outsideFolder)
        }
        var status = stat()
        guard stat(file, &status) == 0, status.st_mode & S_IFMT == S_IFREG else { return .failure(.unreadable) }
        guard status.st_size <= maxBytes else { return .failure(.tooLarge(bytes: Int(status.st_size))) }
        return FileManager.default.contents(atPath: file).map { .success(Array($0)) } ?? .failure(.unreadable)
    }

    private static func resolved(_ path: String) -> String? {
        guard let real = realpath(path.isEmpty ? "." : path, nil) else { return nil }
        defer { free(real) }
        return String(cString: real)
    }

    /// The file that a missing path probably means: one that differs in case, separators, folder or extension, or by a
    /// typo.
    package func suggestion(for path: String) -> String? {
        Self.suggestion(for: path, in: listing())
    }

    static func suggestion(for path: String, in listing: [String]) -> String? {
        let files = listing.filter { $0 != path && (path.hasSuffix(".md") || !$0.hasSuffix(".md")) }
        let wanted = path.replacingOccurrences(of: "\\", with: "/").lowercased()
        let lowered = files.map { $0.lowercased() }
        let (names, wantedName) = (lowered.map(name), name(wanted))
        let stems = names.map(stem)
        let index: Int? =
            lowered.firstIndex(of: wanted) ?? names.firstIndex(of: wantedName) ?? stems.firstIndex(of: stem(wantedName))
            ?? nearest(stem(wantedName), in: stems).flatMap(stems.firstIndex)
        return index.map { files[$0] }
    }

    private static func name(_ path: String) -> String {
        String(decoding: path.utf8.split(separator: Byte.slash).last.map(Array.init) ?? [], as: UTF8.self)
    }

    private static func stem(_ name: String) -> String {
        name.lastIndex(of: ".").map { String(name[..<$0]) } ?? name
    }
}
