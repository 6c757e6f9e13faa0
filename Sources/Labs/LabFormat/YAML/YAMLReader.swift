import DataFiles

/// Parses YAML inside a lab.
struct YAMLReader {
    static let maximumDepth = 8

    private let excerpt: Excerpt
    private let findings: Findings
    /// Keys whose values are expressions of the shell, which need no quotation marks.
    private let expressions: [String]

    /// Reads a mapping. A text with only comments is an empty one.
    ///
    /// Nil after an error, which has been reported. `what` describes the mapping in messages: "front matter", "a step
    /// block".
    static func mapping(
        _ excerpt: Excerpt, of what: String, expressions: [String] = [], findings: Findings
    ) -> [YAMLEntry]? {
        let reader = YAMLReader(excerpt: excerpt, findings: findings, expressions: expressions)
        guard let value = reader.root() else { return nil }
        switch value.content {
        case .mapping(let entries): return entries
        case .refused: return nil
        case .scalar, .sequence:
            findings.report(
                .value, at: value.offset, "The YAML of \(what) must be lines of `key: value`, not \(value.kindName)",
                "Add a key and a colon before each value")
            return nil
        }
    }

    private func root() -> YAMLValue? {
        do {
            let (node, hidden) = try compose()
            if let node { return value(node, depth: 0, hidden: hidden) }
            if findings.source.origin.skipsYAMLWithoutKeys { return nil }
            return YAMLValue(content: .mapping([]), offset: excerpt.offset)
        } catch {
            report(error)
            return nil
        }
    }

    /// Parses repeatedly, correcting or hiding what cannot be read, until it succeeds or nothing more can be fixed.
    private func compose() throws(YAMLMistake) -> (YAMLNode?, HiddenText) {
        let spelling = YAMLSpelling(excerpt.text)
        var hidden = HiddenText(excerpt.text)
        var isCorrected = spelling.mistakes.isEmpty
        var hidesExpressions = !expressions.isEmpty
        if !isCorrected, spelling.changesKeys { correct(&hidden, spelling, &isCorrected) }
        while true {
            do {
                return (try YAMLNode.parse(hidden.text), hidden)
            } catch {
                if !isCorrected {
                    correct(&hidden, spelling, &isCorrected)
                } else if hidesExpressions {
                    hidesExpressions = false
                    _ = hidden.hideValues(of: expressions)
                } else {
                    guard error.isColonInValue, hidden.hideValue(onLine: error.mark.line) else { throw error }
                    report(error)
                }
            }
        }
    }

    private func report(_ mistake: YAMLMistake) {
        findings.report(.yamlSyntax, at: offset(of: mistake.mark), mistake.message, mistake.remedy)
    }

    /// Switches to the corrected text, and reports the mistakes.
    private func correct(_ hidden: inout HiddenText, _ spelling: YAMLSpelling, _ isCorrected: inout Bool) {
        hidden = HiddenText(spelling.text)
        isCorrected = true
        for mistake in spelling.mistakes {
            findings.report(.yamlSyntax, at: excerpt.offset + mistake.offset, mistake.message, mistake.remedy)
        }
    }

    private func value(_ node: YAMLNode, depth: Int, hidden: HiddenText) -> YAMLValue {
        let place = offset(of: node.mark)
        if let refusal = refusal(of: node, depth: depth) {
            findings.report(refusal.rule, at: place, refusal.message, refusal.remedy)
            return YAMLValue(content: .refused, offset: place)
        }
        switch node.content {
        case .scalar(let text, let isPlain):
            if let original = hidden.original(of: text) {
                return YAMLValue(content: .scalar(original, isPlain: false), offset: place)
            }
            return YAMLValue(content: .scalar(text, isPlain: isPlain), offset: place)
        case .sequence(let items):
            let values = items.map { value($0, depth: depth + 1, hidden: hidden) }
            return YAMLValue(content: .sequence(values), offset: place)
        case .mapping(let pairs):
            return YAMLValue(content: .mapping(entries(pairs, depth: depth, hidden: hidden)), offset: place)
        case .alias(let name):
            findings.report(
                .yamlAlias, at: place, "`*\(name)` is a YAML alias, which is not supported",
                "Repeat the value instead, or put the text in quotes")
            return YAMLValue(content: .refused, offset: place)
        }
    }

    private func refusal(of node: YAMLNode, depth: Int) -> (rule: Rule, message: String, remedy: String)? {
        if node.anchor != nil {
            return (.yamlAlias, "YAML anchors (&name) are not supported", "Repeat the value instead")
        }
        if depth > Self.maximumDepth {
            return (.yamlDepth, "This value is nested more than \(Self.maximumDepth) levels deep", "Reduce the nesting")
        }
        guard let tag = node.tag else { return nil }
        if tag == "!!str", case .scalar(_, isPlain: false) = node.content { return nil }
        return (.yamlTag, "The tag `\(tag)` is not supported", "Remove it: every value is read as text")
    }

    private func entries(_ pairs: [(key: YAMLNode, value: YAMLNode)], depth: Int, hidden: HiddenText) -> [YAMLEntry] {
        var entries: [YAMLEntry] = []
        var names: Set<String> = []
        for (key, item) in pairs {
            let place = offset(of: key.mark)
            guard case .scalar(let text, _) = key.content else {
                findings.report(.value, at: place, "A key must be a word, not \(key.kindName)", "Write `key: value`")
                continue
            }
            let name = hidden.original(of: text) ?? text
            if case .scalar("", isPlain: true) = item.content, let entry = entryWithoutSpace(name, at: place) {
                entries.append(entry)
                continue
            }
            guard names.insert(name).inserted else {
                findings.report(.yamlDuplicateKey, at: place, "Duplicate key `\(name)`", "Remove one of them")
                continue
            }
            entries.append(
                YAMLEntry(key: name, keyOffset: place, value: value(item, depth: depth + 1, hidden: hidden)))
        }
        return entries
    }

    /// Reports `{ shards:2 }`, which YAML reads as a key without a value, and returns what was meant.
    private func entryWithoutSpace(_ text: String, at place: Int) -> YAMLEntry? {
        let parts = text.split(separator: ":", maxSplits: 1).map { String($0) }
        guard findings.source.origin.isCurrent, parts.count == 2, parts[0].allSatisfy(\.isLetter),
            findings.source.hasText(text, at: place)
        else { return nil }
        let colon = place + parts[0].utf8.count
        findings.report(.yamlSyntax, at: colon, "YAML reads `\(text)` as one word", "Add a space after the colon")
        let value = YAMLValue(content: .scalar(parts[1], isPlain: true), offset: colon + 1)
        return YAMLEntry(key: parts[0], keyOffset: place, value: value)
    }

    /// The offset in the file of a mark, whose column counts Unicode scalars.
    private func offset(of mark: YAMLNode.Mark) -> Int {
        let range = findings.source.line(excerpt.line + mark.line - 1)
        var at = range.lowerBound
        var left = mark.column - 1
        while at < range.upperBound {
            let isContinuation = findings.source.bytes[at] & 0xC0 == 0x80
            if !isContinuation {
                if left == 0 { break }
                left -= 1
            }
            at += 1
        }
        return at
    }
}

extension YAMLNode {
    fileprivate var kindName: String {
        switch content {
        case .scalar: "a string"
        case .sequence: "a list"
        case .mapping: "a mapping"
        case .alias: "an alias"
        }
    }
}
