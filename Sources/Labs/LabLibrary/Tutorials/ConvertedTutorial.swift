import BSON
import DataFiles
package import LabEngine
package import LabFormat
package import SystemIO
import Wording

/// A tutorial as a lab of reading steps, in which the commands that work in the sandbox can be run.
package struct ConvertedTutorial {
    package private(set) var texts: LogicTexts
    /// What does not run and which results differ, each with its line in the tutorial.
    package let notes: [String]
    /// How many commands run.
    package let summary: String

    package static func isMarkdown(_ path: String) -> Bool {
        [".md", ".mdx", ".markdown"].contains(where: path.hasSuffix)
    }

    /// Nil unless the path is that of a Markdown file that is not a lab.
    package static func ifNeeded(_ path: String) throws(PlainError) -> ConvertedTutorial? {
        guard isMarkdown(path), let tutorial = try? tutorial(at: path), !tutorial.looksLikeLab,
            !tutorial.pieces.isEmpty,
            Library.File(path: path, bytes: []).kind == .lab
        else { return nil }
        return try ConvertedTutorial(tutorial, at: path, as: path, index: nil)
    }

    /// Nil if the file has a block that only labs have.
    package static func tutorial(at path: String) throws(PlainError) -> Tutorial? {
        let bytes = try Library.file(path).mapError { PlainError($0.rendered) }.get().bytes
        let source = LabSource.read((try? TextDecoding.utf8(of: bytes)) ?? bytes, path: path)
        return Tutorial(try source.mapError { PlainError($0.rendered) }.get())
    }

    /// - Parameters:
    ///   - labPath: The path of the lab, whose id decides the seeds of its tests.
    ///   - index: The labs that links may lead to.
    package init(_ tutorial: Tutorial, at path: String, as labPath: String, index: LibraryIndex?) throws(PlainError) {
        let files = LabFiles(besideFile: path)
        let head = Self.head(of: tutorial)
        guard let empty = parseLab(text: head + "## Commands {.reading}\n", path: labPath, files: files).lab,
            let session = try? Session(
                empty, identity: SessionIdentity(lab: empty.id, learner: SessionIdentity.unnamed))
        else { throw PlainError("Cannot create the sandbox of \(path). Run shardlab lint on it.") }
        var runner = TutorialRunner(session: session)
        let text = TutorialProse.repaired(
            head + Self.body(of: tutorial, &runner), path: labPath, files: files, index: index)
        texts = LogicTexts(path: labPath, lab: text, enhancements: [], files: empty.attachedFiles)
        texts.lab = OutputUpdate(texts)?.text ?? text
        guard texts.lab.utf8.count <= LabSource.maximumBytes else {
            throw PlainError(
                "As a lab, \(path) would be larger than \(LabSource.maximumBytes >> 10) KiB. Split it into two files.")
        }
        notes = runner.notes.map { "\(path):\($0.line): \($0.text)" }
        let total = runner.runnable + runner.skipped
        summary =
            total == 0
            ? "\(path) has no commands of the MongoDB shell in its code blocks, so the lab is only text."
            : "The sandbox runs \(runner.runnable) of \(counted(total, "command")) in \(path)."
    }

    /// The front matter, and what the commands need before the first step.
    private static func head(of tutorial: Tutorial) -> String {
        let title = ExtendedJSON.relaxed(.string(tutorial.title.replacing("${", with: "\\${")))
        var keys = "---\n" + (tutorial.labKeys ?? "title: \(title)")
        if !keys.contains("\nshardlab:") { keys += "\nshardlab: \(Release.version)" }
        // Checks start in the lab's database, whatever its commands have switched to.
        let commands = tutorial.pieces.flatMap {
            if case .code(let code) = $0 { code.commands.map(\.code) } else { [String]() }
        }
        if !keys.contains("\ndatabase:"),
            let name = commands.first(where: { !$0.hasPrefix("show ") })?.prefixMatch(
                of: /use(?: +|\(["'])(?!DATABASE_NAME)([A-Za-z][\w-]*)/)?.1
        {
            keys += "\ndatabase: \(name)"
        }
        let isAboutReplication = commands.contains { $0.hasPrefix("rs.") } && !commands.contains { $0.hasPrefix("sh.") }
        guard isAboutReplication, !keys.contains("\nsandbox:") else { return keys + "\n---\n\n" }
        return keys + """

            sandbox: { shards: 1, replicas: 3 }
            ---

            ```shell given "Your shell is connected to the primary of a running replica set."
            db = connect("shard-01-a/" + db.getName())
            ```


            """
    }

    private static func body(of tutorial: Tutorial, _ runner: inout TutorialRunner) -> String {
        let levels = tutorial.pieces.compactMap { if case .heading(let level, _) = $0 { level } else { nil } }
        // A single top heading would make the whole tutorial one step.
        let stepLevel = levels.sorted().prefix(2).last ?? 0
        var ids: Set<String> = []
        func step(_ title: String) -> String {
            let id = Slug.of(ProseText.texts(of: title).plainText)
            let heading = "## \(title.replacing("{.reading}", with: "").trimmed) {.reading}"
            if !id.isEmpty, ids.insert(id).inserted { return heading }
            return
                "\(heading)\n\n```step\nid: \(ids.insert("section-\(ids.count + 1)-\(id.isEmpty ? "step" : id)").memberAfterInsert)\n```"
        }
        var parts: [String] = []
        for (index, piece) in tutorial.pieces.enumerated() {
            switch piece {
            case .heading(_, ""): break
            case .heading(let level, let text):
                let startsStep = level <= stepLevel && parts.last?.hasPrefix("## ") != true
                parts.append(
                    startsStep
                        ? step(text) : String(repeating: "#", count: min(max(level - stepLevel + 2, 3), 6)) + " " + text
                )
            case .prose(let text):
                parts.append(String(text.dropLast(text.reversed().prefix(while: \.isWhitespace).count)))
            case .code(let code):
                if ids.isEmpty, !code.commands.isEmpty { parts.insert(step(tutorial.title), at: 0) }
                parts.append(runner.markdown(of: code, result: result(in: tutorial.pieces.dropFirst(index + 1))))
            }
        }
        if ids.isEmpty { parts.insert(step(tutorial.title), at: 0) }
        return parts.joined(separator: "\n\n") + "\n"
    }

    /// The next block, if it has no commands and at most a sentence or two come before it.
    private static func result(in pieces: ArraySlice<Tutorial.Piece>) -> String? {
        switch pieces.first {
        case .prose(let text) where text.utf8.count < 200: result(in: pieces.dropFirst())
        case .code(let code) where code.commands.isEmpty: code.lead.joined(separator: "\n").trimmed
        default: nil
        }
    }
}
