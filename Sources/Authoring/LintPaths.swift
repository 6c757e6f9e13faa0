import CloudPlatform
import Foundation
import LabEngine
package import LabFormat
package import LabLibrary
import LabShell
import Scenes
import SystemIO

/// Lints files and folders; by default the nearest `labs` folder.
package enum LintPaths {
    /// The diagnostics of all named files, sorted by file and line, without duplicates.
    package static func diagnostics(_ names: [String], in library: LabSearchPath) throws(AuthoringError) -> [Diagnostic]
    {
        guard !names.isEmpty else { return lint(try fromLibrary(library.nearest.library())) }
        var found: [Diagnostic] = []
        for name in names {
            for diagnostic in try diagnostics(of: name) where !found.contains(diagnostic) { found.append(diagnostic) }
        }
        return found.sorted()
    }

    /// The diagnostics of a lab's file and of the enhancements beside it, sorted.
    package static func diagnostics(ofLab path: String) throws(AuthoringError) -> [Diagnostic] {
        let enhancements = LabFolderFiles.parent(path) + "/enhancements.md"
        return try lint(files: [path] + (FileFacts(enhancements) == nil ? [] : [enhancements]))
    }

    private static func diagnostics(of name: String) throws(AuthoringError) -> [Diagnostic] {
        guard FileManager.default.fileExists(atPath: name) else { throw .noSuchPath(name) }
        guard LabFolderFiles.isFolder(name) else {
            try fromLibrary(LabFileName.check(name))
            return try lint(files: [name])
        }
        let files = LabFolderFiles(name)
        let library = try fromLibrary(Library.load(folder: files.root))
        return files.topic == nil ? lint(library) : lint(library, within: [name])
    }

    /// Files of one folder. In a folder named labs they are linted together with the other files there.
    private static func lint(files paths: [String]) throws(AuthoringError) -> [Diagnostic] {
        let root = LabFolderFiles.parent(LabFolderFiles.parent(paths[0]))
        if URL(filePath: root).standardizedFileURL.lastPathComponent == "labs" {
            return lint(try fromLibrary(Library.load(folder: root)), within: paths)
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

    private static func lint(_ library: Library, isSelected: (String) -> Bool = { _ in true }) -> [Diagnostic] {
        let scenes = SceneRegistry.all.map { $0.kind }
        let metrics = MetricRegistry.all.map { KnownMetric(name: $0.name, label: $0.label) }
        let found = library.lint(vocabulary: Shell.vocabulary, scenes: scenes, metrics: metrics).filter {
            isSelected($0.path)
        }
        let faulty = Set(found.lazy.filter { $0.severity == .error }.map(\.path))
        let sound = library.labs.compactMap(\.lab).filter { isSelected($0.path) && !faulty.contains($0.path) }
        return (found + sound.flatMap(obstacles)).sorted()
    }

    /// Problems that keep a well-formed lab from running.
    package static func obstacles(of lab: Lab) -> [Diagnostic] {
        lab.obstacles.map { obstacle in
            let (remedy, rule) = obstacle.isInSandbox ? ("", "value") : ("Split the block", "shell-syntax")
            return Diagnostic(
                path: lab.path, line: obstacle.line, column: obstacle.column, message: obstacle.message,
                remedy: remedy, rule: rule)
        }
    }
}
