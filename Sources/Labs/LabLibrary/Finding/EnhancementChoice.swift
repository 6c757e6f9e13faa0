import Foundation
import LabEngine
import LabFormat

/// Collects the enhancement files that a lab needs: for each named enhancement, the first file that defines it.
struct EnhancementChoice {
    private(set) var files: [LogicTexts.NamedText] = []
    private var missing: Set<String>

    init(_ names: Set<String>) {
        missing = names
    }

    var isComplete: Bool { missing.isEmpty }

    /// The file beside the lab is also included if it cannot be parsed, so that its errors are reported.
    mutating func add(own file: LogicTexts.NamedText) {
        guard let ids = Self.ids(in: file) else { return files.append(file) }
        add(file, defining: ids)
    }

    mutating func search(_ folders: [LabsFolder]) {
        for folder in folders where !isComplete {
            for path in folder.enhancementFiles() where !isComplete {
                // Searching for the ids is much faster than parsing.
                guard let text = try? folder.text(path), missing.contains(where: { text.mentions($0) }) else {
                    continue
                }
                let file = LogicTexts.NamedText(path: folder.path(path), text: text)
                add(file, defining: Self.ids(in: file) ?? [])
            }
        }
    }

    /// Adds the first file with this path, to which the lab links.
    mutating func add(linked path: String, from folders: [LabsFolder]) {
        guard let folder = folders.first(where: { $0.bytes(path) != nil }), let text = try? folder.text(path) else {
            return
        }
        let file = LogicTexts.NamedText(path: folder.path(path), text: text)
        if !files.contains(where: { $0.text == text }), Self.ids(in: file) != nil { files.append(file) }
    }

    private mutating func add(_ file: LogicTexts.NamedText, defining ids: [String]) {
        if !missing.isDisjoint(with: ids) { files.append(file) }
        missing.subtract(ids)
    }

    /// Nil if the file cannot be parsed.
    private static func ids(in file: LogicTexts.NamedText) -> [String]? {
        file.parsedEnhancements.file?.enhancements.map(\.id)
    }
}

extension String {
    /// A search in bytes, which is much faster than `contains`.
    func mentions(_ text: String) -> Bool { strstr(self, text) != nil }
}
