import Foundation
package import LabFormat
package import LabLibrary

/// The result of packing a folder, a course or a lab.
package struct PackDraft {
    /// Nil if lint found errors, or unused variables, which may be secrets.
    package private(set) var pack: Pack?
    /// The diagnostics of only the files that the pack uses. Other files in the folder may be unfinished.
    package private(set) var diagnostics: [Diagnostic]
    /// The bundled labs that it refers to, sorted.
    package let bundledLabs: [String]
    /// One for each lab that still has text of the template.
    package let warnings: [String]

    /// - Parameter name: Defaults to the name of the lab, the course or the topic.
    package init(_ argument: String?, name: String? = nil, in library: LabSearchPath) throws(AuthoringError) {
        let source = try PackSource(argument, in: library)
        let name = name ?? source.defaultName
        // An installed version of this pack is replaced, so the new one cannot refer to it.
        let searchPath = LabSearchPath(folders: source.library.folders.filter { $0.origin != .pack(name) })
        let selection = try PackSelection(source.roots, of: source.folder, in: searchPath)
        bundledLabs = selection.bundledLabs.sorted()
        warnings = selection.documents.sorted().compactMap { path in
            let text = String(decoding: selection.files[path] ?? [], as: UTF8.self)
            guard text.contains(LabTemplate.placeholder) else { return nil }
            return
                "\(path) still has the template's placeholder text \"\(LabTemplate.placeholder)\". Replace it before you share the pack."
        }
        // Lint and the folder may spell the path to the folder differently.
        diagnostics = try LintPaths.diagnostics(of: source.folder, in: searchPath).filter {
            selection.documents.contains($0.origin.split(separator: "/").suffix(2).joined(separator: "/"))
        }
        guard !diagnostics.contains(where: { $0.severity == .error || $0.rule == Rule.unusedVariable.name }) else {
            return
        }
        let pack = try fromLibrary(Pack(name: name, files: selection.files, requires: selection.requires.sorted()))
        // This is the check that `shardlab add` makes.
        let errors = try LintPaths.diagnostics(of: pack.folder, in: searchPath.forChecking(pack)).filter {
            $0.severity == .error
        }
        if errors.isEmpty { self.pack = pack } else { diagnostics = errors }
    }
}
