import CEmbeddedAssets
import LabViews
import Scenes

/// A style sheet, script or icon that is embedded in the program.
package struct PageFile: Sendable {
    package let type: String
    package let text: String

    /// All embedded files by name.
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

    /// The style sheets to which the theme is prepended.
    private static let themed: Set = ["site.css", "handout.css"]
}
