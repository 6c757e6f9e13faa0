import Foundation
package import SystemIO

extension InstalledPacks {
    /// Adds the packs of another data folder with all their editions, byte for byte, and returns the names of those that
    /// had something new. A pack that is installed here stays current.
    package func addEditions(from source: InstalledPacks) throws(PlainError) -> [String] {
        guard FileFacts(source.path) != nil, source.path != path else { return [] }
        let lock = try lock()
        defer { unlock(lock) }
        do {
            // `names` takes a folder that cannot be read for an empty one.
            _ = try FileManager.default.subpathsOfDirectory(atPath: source.path)
            return try Self.names(in: source.path).filter { try addEditions(of: $0, from: source) }
        } catch {
            throw PlainError(
                "Cannot copy the packs in \(source.path) to \(path). The copy is incomplete: check the permissions and the free space, delete it, and copy again."
            )
        }
    }

    private func addEditions(of name: String, from source: InstalledPacks) throws -> Bool {
        let known = try editionPaths(of: name).map(Self.files)
        var isChanged = false
        for edition in source.editionPaths(of: name) {
            let files = try Self.files(in: edition)
            let isCurrent = edition == source.path(of: name) && FileFacts(path(of: name)) == nil
            guard isCurrent || !known.contains(files) else { continue }
            try FileManager.default.createDirectory(atPath: scratchPath, withIntermediateDirectories: true)
            for (file, bytes) in files { try Self.write(bytes, to: "\(scratchPath)/\(file)") }
            try Self.move(scratchPath, to: isCurrent ? path(of: name) : newReplacedPath(of: name))
            isChanged = true
        }
        return isChanged
    }

    /// Oldest first.
    func editionPaths(of name: String) -> [String] {
        let paths = replacedNumbers(of: name).map { "\(replacedPath)/\(name)/\($0)" } + [path(of: name)]
        return paths.filter { FileFacts($0)?.kind == .folder }
    }

    private static func files(in folder: String) throws -> [String: [UInt8]] {
        var files: [String: [UInt8]] = [:]
        for file in try FileManager.default.subpathsOfDirectory(atPath: folder)
        where FileFacts("\(folder)/\(file)", isLink: true)?.kind == .file {
            files[file] = Array(try Data(contentsOf: URL(filePath: "\(folder)/\(file)")))
        }
        return files
    }
}
