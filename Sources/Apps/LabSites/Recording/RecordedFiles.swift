import LabEngine
import LabLibrary
import LabServer
import PageAssets
import SystemIO

/// The files of a recording, apart from its `index.html`.
struct RecordedFiles {
    static let styleSheets = ["site.css", "demo.css", "recording.css"]
    static let firstScript = "recording-start.js"
    static let icon = "icon.svg"

    /// By path within the recording's folder.
    private(set) var contents: [String: [UInt8]] = [:]

    /// Stores a text once, and returns its name. It is compressed, because not every host does that.
    mutating func add(_ text: String) throws -> String {
        let name = String(SHA256Text.of(text).prefix(16))
        let path = "data/\(name).gz"
        guard contents[path] == nil else { return name }
        guard let bytes = Array(text.utf8).withUnsafeBytes({ Gzip.compress($0, level: .smallest) }) else {
            throw PlainError("There is not enough memory for the recording.")
        }
        contents[path] = bytes
        return name
    }

    mutating func add(_ image: ImageFile) throws {
        guard let bytes = image.bytes() else { throw PlainError("An image has changed during the export. Try again.") }
        contents["images/\(image.name)"] = bytes
    }

    /// Adds the style sheets, the icon and the scripts. Returns the modules that the first script leads to.
    mutating func addPageFiles() throws -> [String] {
        var pending = Self.styleSheets + [Self.icon, Self.firstScript]
        var modules: Set<String> = []
        while let name = pending.popLast() {
            guard let file = PageFile(named: name) else { throw PlainError("The page file \(name) is missing.") }
            contents[name] = Array(file.text.utf8)
            guard name.hasSuffix(".js") else { continue }
            let imported = file.text.utf8.split(separator: UInt8(ascii: "'")).map { String(Substring($0)) }
                .filter { $0.hasPrefix("./") && $0.hasSuffix(".js") }.map { String($0.dropFirst(2)) }
            pending += imported.filter { modules.insert($0).inserted }
        }
        return modules.sorted()
    }
}
