import Foundation
import SystemIO

/// The folder of an export. Only pages of an earlier export are ever replaced or removed.
package struct HandoutFolder {
    private let path: String

    /// Checks that an export may be written there; writes nothing yet.
    package init(_ path: String, showsAnswers: Bool) throws {
        self.path = path
        guard FileFacts(path, isLink: true) != nil else { return }
        guard FileFacts(path)?.kind == .folder else { throw Self.refusal("\(path) is not a folder") }
        guard try StagingFolder.isUnused(names()) || isExported(Handout.firstPage) else {
            throw Self.refusal("\(path) is not empty and was not written by shardlab export")
        }
        if showsAnswers, isExported(Handout.firstPage), !hasAnswers {
            throw Self.refusal("\(path) has a handout without answers, which learners may get")
        }
    }

    private var hasAnswers: Bool {
        let page = try? String(contentsOfFile: file(Handout.firstPage), encoding: .utf8)
        return page?.contains(PageFrame.answersSuffix + "</title>") ?? false
    }

    /// No page changes until all of them have been written to a temporary folder.
    package func write(_ pages: [Handout.Page]) throws {
        if let taken = pages.first(where: { FileFacts(file($0.name), isLink: true) != nil && !isExported($0.name) }) {
            throw Self.refusal("\(file(taken.name)) was not written by shardlab export")
        }
        let created = Self.missingFolders(to: path)
        // `rmdir` removes only empty folders, so a successful export is kept.
        defer { for folder in created { rmdir(folder) } }
        try StagingFolder.use(in: path) { try write(pages, through: $0) }
    }

    private func write(_ pages: [Handout.Page], through staging: String) throws {
        for folder in Self.missingFolders(to: staging).reversed() where mkdir(folder, 0o777) != 0 && errno != EEXIST {
            throw Self.failure("create the folder \(path)", errno)
        }
        for page in pages {
            do {
                try OutputFile.write(page.html, to: "\(staging)/\(page.name)")
            } catch {
                throw Self.failure("write \(file(page.name))", error.code.rawValue)
            }
        }
        for page in pages where rename("\(staging)/\(page.name)", file(page.name)) != 0 {
            throw Self.failure("write \(file(page.name))", errno)
        }
        try removePages(except: Set(pages.map(\.name)))
    }

    /// A page that is left over could contain answers, so failing to remove it is an error.
    private func removePages(except current: Set<String>) throws {
        for name in try names() where !current.contains(name) && isExported(name) && unlink(file(name)) != 0 {
            throw Self.failure("remove the outdated page \(file(name))", errno)
        }
    }

    private func file(_ name: String) -> String { path.hasSuffix("/") ? path + name : "\(path)/\(name)" }

    private func names() throws -> [String] {
        guard let names = try? FileManager.default.contentsOfDirectory(atPath: path) else {
            throw Self.refusal("Cannot read the folder \(path)")
        }
        return names
    }

    /// Whether an export wrote this file. A page records its own file name, so a renamed copy is left alone.
    private func isExported(_ name: String) -> Bool {
        guard name.hasSuffix(".html"), FileFacts(file(name), isLink: true)?.kind == .file,
            let handle = FileHandle(forReadingAtPath: file(name))
        else { return false }
        defer { try? handle.close() }
        let head = (try? handle.read(upToCount: 1_024)) ?? Data()
        return String(decoding: head, as: UTF8.self).contains(PageFrame.mark(ofPage: name))
    }

    /// The folders of `path` that do not exist yet, innermost first.
    private static func missingFolders(to path: String) -> [String] {
        var parts = path.split(separator: "/", omittingEmptySubsequences: false)
        var missing: [String] = []
        while case let folder = parts.joined(separator: "/"), !folder.isEmpty, FileFacts(folder) == nil {
            missing.append(folder)
            parts.removeLast()
        }
        return missing
    }

    private static func failure(_ action: String, _ code: Int32) -> PlainError {
        refusal("Cannot \(action): \(String(cString: strerror(code)))")
    }

    private static func refusal(_ cause: String) -> PlainError {
        PlainError("\(cause). Choose another folder with -o.")
    }
}
