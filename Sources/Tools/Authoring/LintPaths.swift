import CloudPlatform
import Foundation
import LabEngine
package import LabFormat
package import LabLibrary
import LabShell
import PlatformCore
import Scenes
import SystemIO

/// Lints files and folders; by default the user's labs. References are resolved through the whole search path.
package enum LintPaths {
    /// The diagnostics of all named files, sorted by file and line, without duplicates.
    package static func diagnostics(_ names: [String], in library: LabSearchPath) throws(AuthoringError) -> [Diagnostic]
    {
        guard !names.isEmpty else {
            let misplaced = library.own?.diskPath.map(Library.misplacedLabs) ?? []
            if !misplaced.isEmpty, library.ownOrBundled.topics.isEmpty { return misplaced }
            return try misplaced + diagnostics(of: library.ownOrBundled, in: library)
        }
        var found: [Diagnostic] = []
        for name in names {
            for diagnostic in try diagnostics(of: name, in: library) where !found.contains(diagnostic) {
                found.append(diagnostic)
            }
        }
        return found.sorted()
    }

    /// The diagnostics of one folder, such as a pack's. A legacy pack has only the errors that keep it from loading.
    package static func diagnostics(
        of folder: LabsFolder, in library: LabSearchPath
    ) throws(AuthoringError) -> [Diagnostic] {
        let files = try fromLibrary(folder.library())
        let diagnostics = lint(files, in: library)
        guard folder.labOrigin.isLegacy else { return diagnostics }
        let parsing =
            files.labs.flatMap(\.diagnostics) + files.enhancementFiles.flatMap(\.diagnostics)
            + files.courses.flatMap(\.diagnostics)
        return diagnostics.map { diagnostic in
            var diagnostic = diagnostic
            if !parsing.contains(diagnostic) { diagnostic.severity = .warning }
            return diagnostic
        }
    }

    /// The diagnostics of a lab's file and of the enhancements beside it, sorted.
    package static func diagnostics(ofLab path: String, in library: LabSearchPath) throws(AuthoringError)
        -> [Diagnostic]
    {
        let enhancements = LabFolderFiles.parent(path) + "/enhancements.md"
        return try lint(files: [path] + (FileFacts(enhancements) == nil ? [] : [enhancements]), in: library)
    }

    /// The diagnostics that a file would have if `contents` were saved to it. It need not exist.
    package static func diagnostics(
        ofFile path: String, contents: [UInt8], in library: LabSearchPath
    ) throws(AuthoringError) -> [Diagnostic] {
        let beside = LabFiles(besideFile: path)
        var file = Library.File(path: path, bytes: contents, files: beside)
        if let lab = TestFile.lab(of: path, bytes: contents).flatMap({ try? Library.file($0).get() }) {
            let name = LabPath.name(of: path) + ".md"
            let files = LabFiles { $0 == name ? contents : try? beside.read($0, maxBytes: AttachedFile.maxBytes).get() }
            file = Library.File(path: lab.path, bytes: lab.bytes, files: files)
        }
        guard let root = labsFolder(around: path, in: library) else { return lint(Library([file]), in: library) }
        let folder = (try? Library.load(root: root, unsaved: file)) ?? Library([file], isFolder: true)
        return lint(folder, in: library) { $0 == file.path }
    }

    private static func diagnostics(of name: String, in library: LabSearchPath) throws(AuthoringError) -> [Diagnostic] {
        guard FileManager.default.fileExists(atPath: name) else {
            guard let (folder, file) = library.file(named: name) else { throw .noSuchPath(name) }
            return lint(try fromLibrary(folder.library()), in: library) { $0 == folder.path(file) }
        }
        if let pack = try LabPaths.pack(at: name) {
            return try diagnostics(of: pack.folder, in: library.forChecking(pack))
        }
        guard LabFolderFiles.isFolder(name) else {
            try fromLibrary(LabFileName.check(name))
            return try lint(files: [LabPaths.labFile(for: name)], in: library)
        }
        let files = LabFolderFiles(name)
        let folder = try fromLibrary(Library.load(folder: files.root))
        return files.topic == nil ? lint(folder, in: library) : lint(folder, within: [name], in: library)
    }

    /// The folder above a file's topic, if it is named `labs` or holds the user's labs.
    private static func labsFolder(around path: String, in library: LabSearchPath) -> String? {
        let root = LabFolderFiles.parent(LabFolderFiles.parent(path))
        if URL(filePath: root).standardizedFileURL.lastPathComponent == "labs" { return root }
        guard let own = library.own?.diskPath.flatMap({ FileFacts($0) }) else { return nil }
        return FileFacts(root)?.isSameFile(as: own) == true ? root : nil
    }

    /// Files of one topic. In a labs folder they are linted together with the other files there.
    private static func lint(files paths: [String], in library: LabSearchPath) throws(AuthoringError) -> [Diagnostic] {
        if let root = labsFolder(around: paths[0], in: library) {
            return lint(try fromLibrary(Library.load(folder: root)), within: paths, in: library)
        }
        var files: [Library.File] = []
        for path in paths {
            switch Library.file(path) {
            case .failure(let diagnostic): return [diagnostic]
            case .success(let file): files.append(file)
            }
        }
        return lint(Library(files), in: library)
    }

    /// Lints a library, and returns what concerns these files or folders in it.
    private static func lint(_ library: Library, within paths: [String], in searchPath: LabSearchPath) -> [Diagnostic] {
        let places = paths.map { URL(filePath: $0).standardizedFileURL.pathComponents }
        return lint(library, in: searchPath) { path in
            let path = URL(filePath: path).standardizedFileURL.pathComponents
            return places.contains { path.starts(with: $0) }
        }
    }

    private static func lint(
        _ library: Library, in searchPath: LabSearchPath, isSelected: (String) -> Bool = { _ in true }
    ) -> [Diagnostic] {
        var library = library
        if library.isFolder { library.outer = searchPath.outer }
        let scenes = SceneRegistry.all.map { $0.kind }
        let metrics = MetricRegistry.all.map { KnownMetric(name: $0.name, label: $0.label) }
        let found = library.lint(vocabulary: Shell.vocabulary, scenes: scenes, metrics: metrics, isSelected: isSelected)
        let faulty = Set(found.lazy.filter { $0.severity == .error }.map(\.origin))
        let sound = library.labs.compactMap(\.lab).filter { isSelected($0.path) && !faulty.contains($0.path) }
        let later = sound.flatMap { obstacles(of: $0) + HandleLint.diagnostics(of: $0) + newerRelease(of: $0) }
        return (found + later).sorted()
    }

    private static func newerRelease(of lab: Lab) -> [Diagnostic] {
        guard let warning = lab.newerReleaseWarning, let position = lab.releasePosition else { return [] }
        return [
            Diagnostic(
                path: lab.path, line: position.line, column: position.column, message: warning,
                remedy: "Update shardlab", rule: "value", severity: .warning)
        ]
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
