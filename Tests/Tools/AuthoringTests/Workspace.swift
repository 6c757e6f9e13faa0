import Authoring
import Foundation
import LabLibrary
import TestSupport

/// A temporary directory whose `labs` folder has the template lab `shop/first`.
final class Workspace {
    let root: String
    var labs: String { root + "/labs" }
    var lab: String { labs + "/shop/first.md" }
    var library: LabSearchPath {
        LabSearchPath(own: LabsFolder(root: URL(filePath: labs, directoryHint: .isDirectory)))
    }

    init() throws {
        root = try temporaryFolder().path
        _ = try LabTemplate.create("shop/first", in: labs)
    }

    /// Saves the template lab with one replacement, and returns the path.
    @discardableResult
    func save(_ name: String = "shop/first.md", replacing text: String = "---", with other: String = "---") throws
        -> String
    {
        let path = "\(labs)/\(name)"
        let changed = try String(contentsOfFile: lab, encoding: .utf8).replacing(text, with: other)
        try URL(filePath: labs).write(changed, to: name)
        return path
    }
}
