import Authoring
import Foundation
import LabLibrary

/// A temporary directory whose `labs` folder has the template lab `shop/first`.
final class Workspace {
    let root = FileManager.default.temporaryDirectory.appending(path: "shardlab-authoring-\(UUID())").path
    var labs: String { root + "/labs" }
    var lab: String { labs + "/shop/first.md" }
    var library: LabSearchPath {
        LabSearchPath(own: LabsFolder(root: URL(filePath: labs, directoryHint: .isDirectory)))
    }

    init() throws {
        _ = try LabTemplate.create("shop/first", in: labs)
    }

    deinit { try? FileManager.default.removeItem(atPath: root) }

    /// Saves the template lab with one replacement, and returns the path.
    @discardableResult
    func save(_ name: String = "shop/first.md", replacing text: String = "---", with other: String = "---") throws
        -> String
    {
        let path = "\(labs)/\(name)"
        let changed = try String(contentsOfFile: lab, encoding: .utf8).replacing(text, with: other)
        try FileManager.default.createDirectory(atPath: LabFolderFiles.parent(path), withIntermediateDirectories: true)
        try changed.write(toFile: path, atomically: true, encoding: .utf8)
        return path
    }
}
