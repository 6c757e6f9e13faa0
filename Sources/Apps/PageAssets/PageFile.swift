import CEmbeddedAssets
import Foundation
import LabViews
import Scenes
import SystemIO

/// A style sheet, script or icon that pages load.
package struct PageFile: Sendable {
    package let type: String
    package let text: String

    /// The files of `styles` that make up each style sheet. The theme precedes `base`.
    private static let styleSheets: [String: [String]] = [
        "site.css": [
            "base", "header", "layout", "prose", "images", "step", "cards", "tasks", "constraints", "tries", "written",
            "shell", "charts", "stage", "exercises", "help", "phone", "board", "tiles", "growing", "editor",
            "results", "pipeline",
        ],
        "around-labs.css": ["catalogue", "account", "grade"],
        "class.css": [
            "help-panel", "class", "gradebook", "managing", "assignments", "packs", "dashboard", "questions", "guide",
        ],
        "handout.css": ["base", "prose", "images", "charts", "results", "handout", "summary", "handout-print"],
        "summary.css": ["summary", "cheat-sheet"],
        "keys.css": ["keys"],
        "lab-picker.css": ["lab-picker"],
        "live-sandbox.css": ["live-sandbox"],
        "review.css": ["banner", "help-panel", "review"],
        "banner.css": ["banner"],
        "sandbox.css": ["sandbox"],
        "demo.css": ["demo"],
        "recording.css": ["recording"],
        "manual.css": ["manual"],
        "preview.css": ["preview"],
    ]

    /// The folder from which files are read on every use, so that a change needs no build.
    package static let sourceFolder: String? = {
        #if DEBUG
        EnvironmentVariable.assets.value
            ?? URL(filePath: #filePath).deletingLastPathComponent().path + "/../CEmbeddedAssets"
        #else
        EnvironmentVariable.assets.value
        #endif
    }()

    private static let embedded: [String: String] = (0..<page_file_count()).reduce(into: [:]) { texts, index in
        let file = page_file(index).pointee
        let bytes = UnsafeBufferPointer(start: file.bytes, count: file.length)
        texts[String(cString: file.path)] = String(decoding: bytes, as: UTF8.self)
    }

    package static var names: [String] {
        Array(styleSheets.keys)
            + embedded.keys.filter { !$0.hasSuffix(".css") }.map { String($0.trimmingPrefix("scripts/")) }
    }

    package init?(named name: String) {
        if let parts = Self.styleSheets[name] {
            let theme = parts.first == "base" ? "\(Theme.colours)\n\(Theme.scenes)\n\(Theme.charts)\n" : ""
            type = "text/css; charset=utf-8"
            text = Self.compactStyles(theme + parts.compactMap { Self.read("styles/\($0).css") }.joined())
        } else {
            let isImage = name.hasSuffix(".svg")
            guard !name.utf8.contains(UInt8(ascii: "/")), let source = Self.read(isImage ? name : "scripts/" + name)
            else { return nil }
            type = isImage ? "image/svg+xml" : "text/javascript; charset=utf-8"
            text = isImage ? source : Self.compactLines(of: source).joined(separator: "\n")
        }
    }

    /// The lines without indentation, and without the comments that begin one. This saves several kilobytes of a first
    /// page.
    private static func compactLines(of source: String) -> [String] {
        var isInComment = false
        return source.components(separatedBy: "\n").compactMap { line in
            var text = line.drop { $0 == " " }
            if isInComment || text.hasPrefix("/*") {
                let end = text.range(of: "*/")?.upperBound
                isInComment = end == nil
                text = text[(end ?? text.endIndex)...]
            }
            return text.isEmpty || text.hasPrefix("// ") ? nil : String(text)
        }
    }

    /// Also removes the white space that separates no words, except in strings.
    private static func compactStyles(_ source: String) -> String {
        let space = UInt8(ascii: " ")
        var bytes: [UInt8] = []
        var quote: UInt8?
        for byte in compactLines(of: source).joined(separator: " ").utf8 {
            if quote == nil {
                if byte == space, let last = bytes.last, " {};:,>".utf8.contains(last) { continue }
                if "{}>".utf8.contains(byte), bytes.last == space { bytes.removeLast() }
                if byte == UInt8(ascii: "}"), bytes.last == UInt8(ascii: ";") { bytes.removeLast() }
                if "\"'".utf8.contains(byte) { quote = byte }
            } else if byte == quote {
                quote = nil
            }
            bytes.append(byte)
        }
        return String(decoding: bytes, as: UTF8.self)
    }

    private static func read(_ path: String) -> String? {
        sourceFolder.flatMap { try? String(contentsOfFile: "\($0)/\(path)", encoding: .utf8) } ?? embedded[path]
    }
}
