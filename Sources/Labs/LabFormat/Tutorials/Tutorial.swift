/// A Markdown file that was not written as a lab, split into headings, prose and code.
package struct Tutorial {
    package enum Piece {
        case heading(level: Int, String)
        case prose(String)
        case code(TutorialCode)
    }

    /// From the front matter, the first heading or the file's name.
    package private(set) var title: String
    package private(set) var pieces: [Piece] = []
    /// The front matter, if the file parses as a lab.
    package private(set) var labKeys: String?
    /// Whether it parses as a lab, or has a key that only labs have.
    package let looksLikeLab: Bool

    private static let ownKeys: [String] = [
        "shardlab", "sandbox", "scenario", "variables", "modes", "cases", "scene", "minutes", "concepts", "rules",
        "capability", "database",
    ]

    /// Nil if the file has a block that only labs have.
    package init?(_ source: LabSource) {
        var lines = (1...source.lineCount).map { source.text(source.line($0)) }
        for (number, line) in zip(1..., lines) where line.hasPrefix("```") || line.hasPrefix("~~~") {
            let info = InfoString(source, source.bytes[source.line(number)].drop { $0 == line.utf8.first }.indices)
            if let kind = BlockKind(info), kind != .shell, kind != .output { return nil }
        }
        let end =
            source.isRule(1)
            ? source.frontMatterEnd : lines[0] == "+++" ? lines.dropFirst().firstIndex(of: "+++").map { $0 + 1 } : 0
        let keys = lines.prefix(end ?? lines.count)
        if parseLab(bytes: source.bytes, path: source.path).isPlayable {
            labKeys = keys.dropFirst().dropLast().joined(separator: "\n")
        }
        looksLikeLab =
            labKeys != nil || end == nil || lines.contains { $0.hasSuffix("{.reading}") }
            || keys.contains { Self.ownKeys.contains(String($0.prefix { $0 != ":" })) }
        title =
            keys.lazy.compactMap { $0.wholeMatch(of: /title\s*[:=]\s*["']?([^>|].*?)["']?\s*/)?.1 }.first.map(
                String.init) ?? ""
        // Lines are emptied rather than removed, so that messages have the tutorial's line numbers.
        for index in 0..<(end ?? 0) { lines[index] = "" }
        split(TutorialProse.withoutSiteMarkup(lines))
        if case .heading(1, let text)? = pieces.first, title.isEmpty || title == text {
            title = ProseText.texts(of: text).plainText
            pieces.removeFirst()
        }
        if title.isEmpty { title = LabPath.name(of: source.path) }
    }

    private mutating func split(_ lines: [String]) {
        var containers: [CommonMarkNode.Kind] = []
        var next = 0
        // After commands have left their container, the rest of it must not become indented code.
        var indent = 0
        func addProse(upTo end: Int) {
            let text = lines[min(next, end)..<end].map { line in
                let spaces = line.prefix(while: \.isWhitespace).count
                if spaces < line.count { indent = min(indent, spaces) }
                return line.dropFirst(indent)
            }.drop(while: \.trimmed.isEmpty).joined(separator: "\n")
            if !text.isEmpty { pieces.append(.prose(text)) }
        }
        CommonMark.parse(Array(lines.joined(separator: "\n").utf8)) { document in
            document.walk { node in
                let first = node.startLine - 1
                switch node.kind {
                case .list, .quote: containers.append(node.kind)
                case .heading where containers.isEmpty:
                    addProse(upTo: first)
                    let marked = lines[first].wholeMatch(of: /\s*#+(?:\s+|$)(.*?)(?:\s+#+)?\s*/)?.1
                    let text =
                        marked.map { [String($0)] }
                        ?? Array(lines[first...].prefix { !$0.trimmed.allSatisfy("=-".contains) })
                    pieces.append(.heading(level: node.headingLevel, text.joined(separator: " ").trimmed))
                    next = first + text.count + (marked == nil ? 1 : 0)
                case .codeBlock:
                    addProse(upTo: first)
                    let code = TutorialCode(node, in: lines, staysIndented: containers == [.list] && indent == 0)
                    pieces.append(.code(code))
                    next = code.lastLine
                    if !containers.isEmpty, code.indent.isEmpty { indent = node.startColumn - 1 }
                default: break
                }
            } leaving: { node in
                if node.kind == .list || node.kind == .quote { containers.removeLast() }
            }
        }
        addProse(upTo: lines.count)
    }
}
