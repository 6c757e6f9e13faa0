import Foundation
package import LabFormat
package import SystemIO

/// Labs with the files that they need, as one zip file: `shardlab-pack.json` and a folder `labs`.
///
/// Every path of a pack is safe to create on disk.
package struct Pack: Sendable {
    package static let formatVersion = 2
    package static let fileExtension = "labs"
    package static let manifestName = PackManifest.fileName

    /// A newer pack replaces the installed one that has the same name.
    package let name: String
    /// The names of other packs that have labs or enhancements to which this one refers.
    package let requires: [String]
    /// By their path in the labs folder, such as `topic/name.md`.
    package let files: [String: [UInt8]]
    package let folder: LabsFolder

    /// - Throws: an error for a name or path that a pack cannot have, or if a limit is exceeded.
    package init(name: String, files: [String: [UInt8]], requires: [String] = [], origin: LabOrigin = .current)
        throws(PlainError)
    {
        do throws(PackProblem) {
            try self.init(PackManifest(name: name, requires: requires, origin: origin), files: files)
        } catch {
            throw PlainError("Cannot create the pack. \(error.message)")
        }
    }

    /// Reads a pack, or a plain zip file of a labs folder. Linear in the unpacked size.
    ///
    /// - Parameter origin: For a plain zip file, the release to which it was uploaded. A pack states its own.
    package init(bytes: [UInt8], fileName: String, origin: LabOrigin = .current) throws(PlainError) {
        do throws(PackProblem) {
            let layout = try PackLayout(PackEntries.read(bytes))
            let stem = URL(filePath: fileName).deletingPathExtension().lastPathComponent
            let name = Self.defaultName(for: LabsFolder(name: "", files: layout.files), fallback: stem)
            let manifest = layout.manifest ?? PackManifest(name: name, requires: [], origin: origin)
            try self.init(manifest, files: layout.files)
        } catch {
            throw PlainError("Cannot use \(fileName) as a pack. \(error.message)")
        }
    }

    package init(path: String) throws(PlainError) {
        guard FileFacts(path)?.kind != .folder else {
            throw PlainError("\(path) is a folder. Use it with --labs, or create a pack with shardlab pack.")
        }
        let data: Data
        do {
            let handle = try FileHandle(forReadingFrom: URL(filePath: path))
            defer { try? handle.close() }
            data = try handle.read(upToCount: PackLimits.maxBytes + 1) ?? Data()
        } catch {
            throw PlainError("Cannot read \(path). Check its name and permissions.")
        }
        try self.init(bytes: Array(data), fileName: path)
    }

    private init(_ manifest: PackManifest, files: [String: [UInt8]]) throws(PackProblem) {
        for name in [manifest.name] + manifest.requires where !Self.isValid(name: name) { throw .invalidName(name) }
        try PackPaths.check(files.keys.sorted())
        guard files.values.reduce(0, { $0 + $1.count }) <= PackLimits.maxUnpackedBytes else { throw .unpacksTooLarge }
        (name, requires, self.files) = (manifest.name, manifest.requires, files)
        folder = LabsFolder(
            name: manifest.name, files: files, origin: .pack(manifest.name), labOrigin: manifest.origin)
        guard !folder.ids().isEmpty || !folder.courseNames().isEmpty else { throw .noLabs }
    }

    /// The zip file. It depends only on the name and the files, not on their times, owners or order.
    package func archive() throws(PlainError) -> [UInt8] {
        let bytes: [UInt8]
        do {
            bytes = try ZipWriter.archive { zip in
                for (path, content) in contents { try zip.add(path, content, isDated: false) }
            }
        } catch ZipWriter.Failure.failed(let reason) {
            throw PlainError("Cannot create the pack: \(reason).")
        } catch {
            throw PlainError("Cannot create the pack: libarchive is not installed. On Debian, install libarchive13.")
        }
        guard bytes.count <= PackLimits.maxBytes else {
            throw PlainError("Cannot create the pack. \(PackProblem.tooLarge.message)")
        }
        return bytes
    }

    /// The files of the zip file and of an installed pack, the manifest first.
    var contents: [(path: String, bytes: [UInt8])] {
        let labs: [(path: String, bytes: [UInt8])] = files.map { ("labs/" + $0.key, $0.value) }
        let manifest = PackManifest(name: name, requires: requires, origin: folder.labOrigin)
        return [(PackManifest.fileName, manifest.bytes)] + labs.sorted { $0.path < $1.path }
    }

    /// The name of the only course, else of the only topic. These stay the same when a file is renamed or downloaded twice.
    package static func defaultName(for folder: LabsFolder, fallback: String) -> String {
        let topics = Set(folder.ids().map { String($0.prefix { $0 != "/" }) })
        let candidates: [[String]] = [folder.courseNames(), Array(topics), [fallback]]
        let names = candidates.filter { $0.count == 1 }.map { OutputFile.name(of: $0) }
        return names.first(where: isValid) ?? "labs"
    }

    static func isValid(name: String) -> Bool {
        !name.isEmpty && name.utf8.count <= PackLimits.maxNameBytes && name == OutputFile.name(of: [name])
            && PackPaths.isPrintable(name) && !name.utf8.contains(UInt8(ascii: "/"))
    }
}

/// What a pack may contain. A plain zip file also counts the files around its labs folder towards size and entries.
package enum PackLimits {
    package static let maxBytes = 32 << 20
    package static let maxUnpackedBytes = 128 << 20
    package static let maxFiles = 2_000
    /// Labs, enhancement files and courses.
    package static let maxMarkdownFiles = 200
    /// Including folders and hidden files. A zip file from the Finder has up to four entries for each file.
    package static let maxEntries = 10_000
    /// The maximum number of components of a path in the labs folder.
    package static let maxDepth = 8
    package static let maxPathBytes = 240
    package static let maxNameBytes = 64
}
