import CPages
import Hashing
import LabViews

/// The style sheet, the script and the icon of the pages, which are part of the program.
enum PageFiles {
    struct File: Sendable {
        let type: String
        let bytes: [UInt8]
        /// Changes with the contents, so that a browser can cache the file indefinitely.
        let version: String
    }

    static let all: [String: File] = {
        var files: [String: File] = [:]
        for index in 0..<page_file_count() {
            guard let file = page_file(index)?.pointee else { continue }
            let name = String(cString: file.name)
            // Drawings need the style that they have on evidence pages.
            let shared = name == "site.css" ? "\(PageStyle.colours)\n\(PageStyle.drawings)\n" : ""
            let bytes = Array(shared.utf8) + UnsafeBufferPointer(start: file.bytes, count: file.length)
            let version = HashFunction.sha256.hash(bytes).bytes.prefix(6).map { String($0, radix: 36) }.joined()
            files[name] = File(type: String(cString: file.type), bytes: bytes, version: version)
        }
        return files
    }()

    static func address(_ name: String) -> String { "/files/\(name)?v=\(all[name]?.version ?? "")" }
}
