import Foundation

/// Paths as messages show them.
package enum DisplayPath {
    /// Relative to the working directory if the path is inside it.
    package static func relative(_ path: String) -> String {
        let here = FileManager.default.currentDirectoryPath + "/"
        return path.hasPrefix(here) ? String(path.dropFirst(here.count)) : path
    }
}
