import CEmbeddedAssets
import LabViews
import Scenes

/// A style sheet, a script or the icon, which are part of the program.
package struct PageFile: Sendable {
    package let type: String
    package let text: String

    /// By their names.
    package static let all: [String: PageFile] = {
        var files: [String: PageFile] = [:]
        for index in 0..<page_file_count() {
            guard let file = page_file(index)?.pointee else { continue }
            let name = String(cString: file.name)
            let shared = themed.contains(name) ? "\(Theme.colours)\n\(Theme.scenes)\n\(PageStyle.drawings)\n" : ""
            files[name] = PageFile(type: String(cString: file.type), text: shared + String(cString: file.bytes))
        }
        return files
    }()

    /// The style sheets that a page starts with.
    private static let themed: Set = ["site.css", "handout.css"]
}
