package import Foundation
import SystemIO

/// The packs of a data folder.
///
/// Each is unpacked in `packs/NAME`, so that no command has to load libarchive or unpack anything when it starts.
/// Editions that were replaced stay in `packs/.replaced/NAME/NUMBER`, because work that was done with them is still graded.
package struct InstalledPacks: Sendable {
    /// A pack for `shardlab list --packs`.
    package struct Entry: Encodable, Sendable {
        package let name: String
        package let path: String
        package var labs: [String] = []
        package var courses: [String] = []
        package var requires: [String] = []
        /// Why it cannot be used.
        package var problem: String?
    }

    package let dataFolder: URL

    package init(dataFolder: URL) {
        self.dataFolder = dataFolder.absoluteURL.standardizedFileURL
    }

    /// The folder of all packs. Its modification time changes whenever a pack is added, replaced or removed.
    package var path: String { dataFolder.appending(path: "packs").path }

    /// Sorted by name, without packs that cannot be read.
    package func folders() -> [LabsFolder] {
        Self.names(in: path).compactMap { try? Self.folder(at: path(of: $0), name: $0) }
    }

    /// Sorted by name.
    package func entries() -> [Entry] {
        Self.names(in: path).map { name in
            var entry = Entry(name: name, path: path(of: name))
            do throws(PackProblem) {
                entry.requires = try Self.manifest(at: entry.path).requires
                let folder = try Self.folder(at: entry.path, name: name)
                (entry.labs, entry.courses) = (folder.ids(), folder.courseNames())
                if entry.labs.isEmpty, entry.courses.isEmpty { throw .noLabs }
            } catch {
                entry.problem = error == .invalidManifest || error == .noLabs ? Self.damaged : error.message
            }
            return entry
        }
    }

    private static let damaged = "Its files are missing or damaged. Add it again, or remove it."

    /// Reads all files of an installed pack; nil if there is none with this name, or it is damaged.
    package func pack(named name: String) -> Pack? {
        guard Self.names(in: path).contains(name), let manifest = try? Self.manifest(at: path(of: name)) else {
            return nil
        }
        let root = path(of: name) + "/labs"
        var files: [String: [UInt8]] = [:]
        for file in (try? FileManager.default.subpathsOfDirectory(atPath: root)) ?? []
        where FileFacts("\(root)/\(file)", isLink: true)?.kind == .file {
            files[file] = FileManager.default.contents(atPath: "\(root)/\(file)").map(Array.init)
        }
        return try? Pack(name: name, files: files, requires: manifest.requires, origin: manifest.origin)
    }

    /// The earlier editions of all packs, the latest of each first.
    func replacedFolders() -> [LabsFolder] {
        Self.names(in: replacedPath).flatMap { name in
            replacedNumbers(of: name).reversed().compactMap {
                try? Self.folder(at: "\(replacedPath)/\(name)/\($0)", name: name)
            }
        }
    }

    var replacedPath: String { path + "/.replaced" }

    func replacedNumbers(of name: String) -> [Int] {
        Self.names(in: "\(replacedPath)/\(name)").compactMap { UInt32($0) }.map(Int.init).sorted()
    }

    func path(of name: String) -> String { "\(path)/\(name)" }

    /// The sorted names in a folder, without hidden files.
    static func names(in folder: String) -> [String] {
        guard FileFacts(folder) != nil else { return [] }
        let names = (try? FileManager.default.contentsOfDirectory(atPath: folder)) ?? []
        return names.filter { !$0.hasPrefix(".") }.sorted()
    }

    private static func manifest(at path: String) throws(PackProblem) -> PackManifest {
        let file = "\(path)/\(PackManifest.fileName)"
        guard FileFacts(file)?.kind == .file, let data = FileManager.default.contents(atPath: file) else {
            throw .invalidManifest
        }
        return try PackManifest(bytes: Array(data))
    }

    private static func folder(at path: String, name: String) throws(PackProblem) -> LabsFolder {
        LabsFolder(
            root: URL(filePath: path + "/labs", directoryHint: .isDirectory), origin: .pack(name),
            labOrigin: try manifest(at: path).origin)
    }
}
