import CPages
import Hashing
import LabViews
import NIOCore
import Scenes

/// The style sheets, scripts and icon of the pages, which are part of the program.
enum PageFiles {
    static let all: [String: StaticFile] = {
        var files: [String: StaticFile] = [:]
        for index in 0..<page_file_count() {
            guard let file = page_file(index)?.pointee else { continue }
            let name = String(cString: file.name)
            let shared = name == "site.css" ? "\(Theme.colours)\n\(Theme.scenes)\n\(PageStyle.drawings)\n" : ""
            let text = shared + String(cString: file.bytes)
            files[name] = StaticFile(type: String(cString: file.type), bytes: text.utf8)
        }
        return files
    }()

    /// Changes with any of the files. It is a folder in their addresses, so that modules which import each other by
    /// relative names can be cached indefinitely.
    static let version: String = {
        let bytes = all.sorted { $0.key < $1.key }.flatMap(\.value.plain.readableBytesView)
        return HashFunction.sha256.hash(bytes).bytes.prefix(6).map { String($0, radix: 36) }.joined()
    }()

    static func address(_ name: String) -> String { "/files/\(version)/\(name)" }
}
