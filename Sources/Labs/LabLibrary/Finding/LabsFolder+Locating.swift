package import Foundation
package import SystemIO

extension LabsFolder {
    /// The first folder `labs` that has Markdown files, in `directory` or above it.
    package init?(nearestTo directory: URL) {
        var folder = directory.standardizedFileURL
        var labs = LabsFolder(root: folder.appending(path: "labs", directoryHint: .isDirectory))
        while labs.topics.isEmpty {
            let above = folder.deletingLastPathComponent()
            if above.path == folder.path { return nil }
            folder = above
            labs = LabsFolder(root: folder.appending(path: "labs", directoryHint: .isDirectory))
        }
        self = labs
    }

    /// What `--labs` names: a labs folder, a project folder that contains `labs`, or a pack file.
    package init(argument path: String) throws(PlainError) {
        // The path of a lab is stored with an attempt, so it must not depend on the working directory.
        let url = URL(filePath: path).absoluteURL.standardizedFileURL
        guard let kind = FileFacts(path)?.kind else { throw Self.noLabs(in: path) }
        guard kind == .folder else {
            let pack = try Pack(path: path)
            self = LabsFolder(name: url.path, files: pack.files, labOrigin: pack.folder.labOrigin)
            return
        }
        let inner = LabsFolder(root: url.appending(path: "labs", directoryHint: .isDirectory))
        self = inner.topics.isEmpty ? LabsFolder(root: url) : inner
        if topics.isEmpty { throw Self.noLabs(in: path) }
    }

    static func noLabs(in path: String) -> PlainError {
        PlainError("No labs found in \(path). Specify a folder that has a subfolder for each topic.")
    }
}

extension LabsFolder.Origin {
    /// `own`, `pack` or `bundled`.
    package var kind: String {
        switch self {
        case .own: "own"
        case .pack: "pack"
        case .bundled: "bundled"
        }
    }

    /// The name of the pack.
    package var pack: String? { if case .pack(let name) = self { name } else { nil } }
}
