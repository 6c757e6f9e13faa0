import Foundation
import TestSupport

/// Files with expected output, beside the tests.
enum Recording {
    static let folder = URL(filePath: #filePath).deletingLastPathComponent()

    /// The names of a folder's texts, without the extension.
    static func names(in name: String) -> [String] {
        let files = (try? FileManager.default.contentsOfDirectory(atPath: folder.appending(path: name).path)) ?? []
        return files.filter { $0.hasSuffix(".txt") }.map { String($0.dropLast(4)) }.sorted()
    }

    static func url(_ name: String, in place: String) -> URL {
        folder.appending(path: place).appending(path: name + ".txt")
    }

    static func read(_ file: URL) throws -> String {
        String(decoding: try Data(contentsOf: file), as: UTF8.self)
    }
}

extension Shardlab {
    /// Copies `lab NAME` from the folder Labs into the folder labs; `labs` copies all labs of the project.
    func copyLabs(_ what: String) throws {
        if what == "labs" {
            try folder.remove("labs")
            try FileManager.default.copyItem(
                at: Checkout.root.appending(path: "labs"), to: folder.appending(path: "labs"))
            return
        }
        let name = String(what.drop { $0 != " " }.dropFirst())
        try write(Recording.folder.read("Labs/\(name).md"), to: "labs/\(name).md")
    }
}
