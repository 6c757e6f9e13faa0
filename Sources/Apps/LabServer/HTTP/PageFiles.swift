import Hashing
import NIOCore
import PageAssets

/// The style sheets, scripts and icon of the pages, as the server sends them.
package enum PageFiles {
    private static let all: [String: StaticFile] = PageFile.names.reduce(into: [:]) { $0[$1] = load($1) }
    static let isCached: Bool = PageFile.sourceFolder == nil

    static func file(named name: String) -> StaticFile? { isCached ? all[name] : load(name) }

    private static func load(_ name: String) -> StaticFile? {
        PageFile(named: name).map { StaticFile(type: $0.type, bytes: $0.text.utf8) }
    }

    /// A hash of all the files. It is a path segment of their URLs, so that modules which import each other by relative
    /// names can be cached indefinitely.
    static let version: String = {
        let bytes = all.sorted { $0.key < $1.key }.flatMap(\.value.plain.readableBytesView)
        return HashFunction.sha256.hash(bytes).bytes.prefix(6).map { String($0, radix: 36) }.joined()
    }()

    package static func address(_ name: String) -> String { "/files/\(version)/\(name)" }
}
