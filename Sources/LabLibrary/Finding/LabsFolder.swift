package import Foundation
package import LabEngine
package import LabFormat

/// Labs, enhancements and courses with a folder for each topic: on disk, in memory, or part of the program.
package struct LabsFolder: Sendable {
    private enum Place: Sendable {
        case disk(URL)
        case memory(Contents)
    }

    /// Files that are not in a folder on disk.
    private struct Contents: Sendable {
        /// What messages put before a file's path.
        let prefix: String
        /// Sorted, and relative to the folder.
        let paths: [String]
        let isBundled: Bool
        let bytes: @Sendable (String) -> [UInt8]?
    }

    private let place: Place

    package init(root: URL) {
        place = .disk(root)
    }

    private init(bundled folder: String) {
        let paths = BundledFiles.paths.filter { $0.hasPrefix(folder) }.map { String($0.dropFirst(folder.count)) }
        place = .memory(Contents(prefix: folder, paths: paths, isBundled: true) { BundledFiles.bytes(folder + $0) })
    }

    /// Files by their path in the folder, such as `topic/name.md`. Messages call that file `name/topic/name.md`.
    package init(name: String, files: [String: [UInt8]]) {
        place = .memory(Contents(prefix: name + "/", paths: files.keys.sorted(), isBundled: false) { files[$0] })
    }

    /// The labs that the program carries.
    package static let bundled = LabsFolder(bundled: "labs/")

    /// Editions of carried labs that earlier releases had, by version, the latest first.
    static let released: [(version: String, labs: LabsFolder)] = {
        let versions = Set(
            BundledFiles.paths.filter { $0.hasPrefix("released/") }.map { String($0.split(separator: "/")[1]) })
        return versions.sorted { $0.compare($1, options: .numeric) == .orderedDescending }.map { version in
            (version, LabsFolder(bundled: "released/\(version)/"))
        }
    }()

    package var isBundled: Bool { if case .memory(let contents) = place { contents.isBundled } else { false } }

    /// The folder on disk; nil for files in memory.
    package var diskPath: String? { if case .disk(let root) = place { root.relativePath } else { nil } }

    /// The ids of all labs, sorted, without enhancements and courses.
    package func ids() -> [String] {
        topics.filter { $0 != Self.courses }.flatMap { topic in
            names(in: topic).filter { $0 + ".md" != Self.enhancements }.map { "\(topic)/\($0)" }
        }.sorted()
    }

    package static let courses = "courses"
    private static let enhancements = "enhancements.md"

    /// The folders that hold Markdown files.
    var topics: [String] {
        switch place {
        case .memory(let contents):
            return Set(contents.paths.filter(Self.isMarkdownInTopic).map { String($0.prefix { $0 != "/" }) }).sorted()
        case .disk(let root):
            let found = (try? FileManager.default.contentsOfDirectory(atPath: root.path)) ?? []
            return found.filter { !$0.hasPrefix(".") && !names(in: $0).isEmpty }.sorted()
        }
    }

    /// The Markdown files in a topic's folder, without their extension, sorted.
    package func names(in topic: String) -> [String] {
        let files: [String]
        switch place {
        case .memory(let contents):
            let folder = topic + "/"
            files = contents.paths.filter { $0.hasPrefix(folder) && Self.isMarkdownInTopic($0) }
                .map { String($0.dropFirst(folder.count)) }
        case .disk(let root):
            files = (try? FileManager.default.contentsOfDirectory(atPath: root.appending(path: topic).path)) ?? []
        }
        return files.filter { $0.hasSuffix(".md") && !$0.hasPrefix(".") }.map { String($0.dropLast(3)) }.sorted()
    }

    /// The path that messages name, of a file such as `topic/name.md`.
    package func path(_ file: String) -> String {
        switch place {
        case .memory(let contents): contents.prefix + file
        case .disk(let root): root.appending(path: file).relativePath
        }
    }

    /// Nil if there is no such file.
    package func bytes(_ file: String) -> [UInt8]? {
        switch place {
        case .memory(let contents): contents.bytes(file)
        case .disk(let root): FileManager.default.contents(atPath: root.appending(path: file).path).map(Array.init)
        }
    }

    /// The images, data files and scripts that a file such as `topic/name.md`, or a lab with that id, can refer to.
    package func files(besideFile file: String) -> LabFiles {
        let topic = file.contains("/") ? file.prefix { $0 != "/" } + "/" : ""
        switch place {
        case .memory(let contents):
            let paths = contents.paths.filter { $0.utf8.starts(with: topic.utf8) }
            return LabFiles(paths: paths.map { String($0.dropFirst(topic.count)) }) { contents.bytes(topic + $0) }
        case .disk(let root): return LabFiles(folder: root.appending(path: topic).path)
        }
    }

    private static func isMarkdownInTopic(_ path: String) -> Bool {
        path.hasSuffix(".md") && path.utf8.count { $0 == UInt8(ascii: "/") } == 1
    }

    /// All files, for lint.
    package func library() throws(LibraryError) -> Library {
        switch place {
        case .memory(let contents):
            let files = contents.paths.filter(Self.isMarkdownInTopic).map { file in
                Library.File(path: path(file), bytes: bytes(file) ?? [], files: self.files(besideFile: file))
            }
            return Library(files, isFolder: true)
        case .disk(let root): return try Library.load(folder: root.relativePath)
        }
    }
}

extension LabsFolder {
    /// The texts of the lab at a path, with the enhancement files that it needs.
    package static func texts(ofFile path: String) throws(LibraryError) -> LogicTexts {
        try LabFileName.check(path)
        let file = URL(filePath: path)
        let topic = file.deletingLastPathComponent()
        let root = topic.appending(path: "..")
        var texts = try LabsFolder(root: topic).texts(
            file.lastPathComponent, beside: "",
            others: root.standardizedFileURL.lastPathComponent == "labs" ? LabsFolder(root: root) : nil)
        texts.path = path
        return texts
    }

    /// The texts of a lab of this folder, by its id.
    package func texts(ofLab id: String) throws(LibraryError) -> LogicTexts {
        try texts(id + ".md", beside: String(id.prefix { $0 != "/" }) + "/", others: self)
    }

    /// `beside` is the folder of the lab's own enhancements, and `others` is searched for those that it does not define.
    private func texts(_ file: String, beside topic: String, others: LabsFolder?) throws(LibraryError) -> LogicTexts {
        let lab = try text(file)
        let names = Set(parseLab(text: lab, path: path(file)).lab?.steps.compactMap(\.enhancement?.name) ?? [])
        let own = topic + Self.enhancements
        var texts: [LogicTexts.NamedText] = []
        if !names.isEmpty, bytes(own) != nil { texts.append(.init(path: path(own), text: try text(own))) }
        if let others, !EnhancementChoice.holds(texts, all: names) {
            for other in others.topics {
                let file = "\(other)/\(Self.enhancements)"
                if let text = try? others.text(file), !texts.contains(where: { $0.text == text }) {
                    texts.append(.init(path: others.path(file), text: text))
                }
            }
        }
        return LogicTexts(
            path: path(file), lab: lab, enhancements: EnhancementChoice.needed(texts, for: names, own: path(own)))
    }

    private func text(_ file: String) throws(LibraryError) -> String {
        guard let bytes = bytes(file) else {
            throw LibraryError("Cannot read \(path(file)). Specify a lab as topic/name or as a file path.")
        }
        guard let text = String(validating: bytes, as: UTF8.self) else {
            throw LibraryError("\(path(file)) is not UTF-8. Save it as UTF-8.")
        }
        return text
    }
}

extension Library {
    /// Reads a folder of labs on disk.
    package static func load(folder: String) throws(LibraryError) -> Library {
        let library: Library
        do {
            library = try load(root: folder)
        } catch {
            throw LibraryError("Cannot read the folder \(folder). Check its name and permissions.")
        }
        guard !library.labs.isEmpty || !library.unreadable.isEmpty || !library.courses.isEmpty else {
            throw LibraryError("No labs found in \(folder). Specify a lab file or a folder of labs.")
        }
        return library
    }
}
