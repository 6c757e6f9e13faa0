import Foundation
import LabEngine
package import LabFormat
package import LabLibrary
import LabShell
import SystemIO

/// Lints what a call names: files, folders, or without a name the folder labs.
package enum LintPaths {
    /// The diagnostics of all named files, sorted by file and line, without duplicates.
    package static func diagnostics(_ names: [String], in library: LabSearchPath) throws -> [Diagnostic] {
        guard !names.isEmpty else {
            let folder = library.nearest
            folder.diskPath.map(LabFolderFiles.init)?.reportLeftOut()
            return lint(try folder.library())
        }
        var found: [Diagnostic] = []
        for name in names {
            for diagnostic in try diagnostics(of: name) where !found.contains(diagnostic) { found.append(diagnostic) }
        }
        return found.sorted()
    }

    /// The diagnostics of a lab's file and of the enhancements beside it, sorted.
    package static func diagnostics(ofLab path: String) throws -> [Diagnostic] {
        let enhancements = LabFolderFiles.parent(path) + "/enhancements.md"
        return try lint(files: [path] + (FileFacts(enhancements) == nil ? [] : [enhancements]))
    }

    /// The texts of the files that diagnostics name, by path; those that cannot be read are left out.
    package static func sources(of diagnostics: [Diagnostic]) -> [String: LabSource] {
        var sources: [String: LabSource] = [:]
        for path in Set(diagnostics.map(\.path)) {
            guard let data = FileManager.default.contents(atPath: path) else { continue }
            sources[path] = try? LabSource.read(Array(data), path: path).get()
        }
        return sources
    }

    private static func diagnostics(of name: String) throws -> [Diagnostic] {
        var isFolder: ObjCBool = false
        guard FileManager.default.fileExists(atPath: name, isDirectory: &isFolder) else {
            throw Problem("There is no file or folder \(name). Name labs' files, or folders that hold them.")
        }
        guard isFolder.boolValue else {
            try LabFileName.check(name)
            return try lint(files: [name])
        }
        let files = LabFolderFiles(name)
        files.reportLeftOut()
        return files.topic == nil
            ? lint(try Library.load(folder: files.root)) : lint(try Library.load(folder: files.root), within: [name])
    }

    /// Files of one folder. In a folder named labs they are linted together with the other files there.
    private static func lint(files paths: [String]) throws -> [Diagnostic] {
        let root = LabFolderFiles.parent(LabFolderFiles.parent(paths[0]))
        if URL(filePath: root).standardizedFileURL.lastPathComponent == "labs" {
            return lint(try Library.load(folder: root), within: paths)
        }
        var files: [Library.File] = []
        for path in paths {
            switch Library.file(path) {
            case .failure(let diagnostic): return [diagnostic]
            case .success(let file): files.append(file)
            }
        }
        return lint(Library(files))
    }

    /// Lints a library, and returns what concerns these files or folders in it.
    private static func lint(_ library: Library, within paths: [String]) -> [Diagnostic] {
        let places = paths.map { URL(filePath: $0).standardizedFileURL.pathComponents }
        return lint(library) { path in
            let path = URL(filePath: path).standardizedFileURL.pathComponents
            return places.contains { path.starts(with: $0) }
        }
    }

    private static func lint(_ library: Library, isMeant: (String) -> Bool = { _ in true }) -> [Diagnostic] {
        let found = library.lint(vocabulary: Shell.vocabulary).filter { isMeant($0.path) }
        let faulty = Set(found.lazy.filter { $0.severity == .error }.map(\.path))
        let sound = library.labs.compactMap(\.lab).filter { isMeant($0.path) && !faulty.contains($0.path) }
        return (found + sound.flatMap(obstacles)).sorted()
    }

    /// What keeps a lab in the right format from running.
    package static func obstacles(of lab: Lab) -> [Diagnostic] {
        lab.obstacles.map { obstacle in
            let (remedy, rule) = obstacle.isInSandbox ? ("", "value") : ("Split the block", "shell-syntax")
            return Diagnostic(
                path: lab.path, line: obstacle.line, column: obstacle.column, message: obstacle.message,
                remedy: remedy, rule: rule)
        }
    }
}
