import Wording

extension Fields {
    /// Reports an unquoted text that is cut off by ` #`, which starts a comment in YAML.
    func reportComment(after text: String, at offset: Int, named name: String, isProse: Bool) {
        let source = findings.source
        let isVerbatim = source.hasText(text, at: offset)
        guard let end = isVerbatim ? offset + text.utf8.count : source.end(ofFolded: text, at: offset),
            let hash = source.bytes[end...].firstIndex(where: { !Self.isWhitespace($0) }),
            source.bytes[hash] == Byte.hash
        else { return }
        let next = source.bytes[(hash + 1)...].first ?? Byte.newline
        let isNumberSign = (UInt8(ascii: "0")...UInt8(ascii: "9")).contains(next)
        let rule: Rule
        if source.bytes[end..<hash].contains(Byte.newline) {
            // A comment on its own line is normal, unless it reads like the rest of a wrapped sentence.
            guard isProse, isNumberSign else { return }
            rule = Rule.yamlComment.asWarning
        } else if isVerbatim, text.contains(" "), !source.bytes[end..<hash].contains(Byte.tab) {
            rule = .yamlComment
        } else {
            // These may be intended comments, and an error would keep the lab from loading.
            guard isProse || isNumberSign || text.contains(" ") else { return }
            rule = Rule.yamlComment.asWarning
        }
        findings.report(
            rule, at: hash, "\(capitalised(name)) is cut off here: ` #` starts a comment in YAML",
            "Put the whole value in quotes")
    }

    fileprivate static func isWhitespace(_ byte: UInt8) -> Bool { Byte.isSpaceOrTab(byte) || byte == Byte.newline }
}

extension LabSource {
    /// The end of a value that YAML has joined from several lines; nil if the file has something else at the offset.
    fileprivate func end(ofFolded text: String, at offset: Int) -> Int? {
        var at = offset
        for byte in text.utf8 where !Fields.isWhitespace(byte) {
            while at < bytes.count, Fields.isWhitespace(bytes[at]) { at += 1 }
            guard at < bytes.count, bytes[at] == byte else { return nil }
            at += 1
        }
        return at
    }
}
