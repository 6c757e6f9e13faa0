/// `<!-- notes -->`, which learners do not see.
enum Comments {
    static let opening = Array("<!--".utf8)
    static let closing = Array("-->".utf8)

    static func isComment(_ html: String) -> Bool {
        html.utf8.drop(while: Byte.isSpaceOrTab).starts(with: opening)
    }

    /// The offset after `-->`; nil if the comment is not closed.
    static func end(ofCommentAt start: Int, in bytes: [UInt8]) -> Int? {
        bytes.offset(of: closing, from: start + 2).map { $0 + closing.count }
    }

    /// The comments of a text, excluding look-alikes in code, and the start of an unclosed one.
    static func find(in text: LabText) -> (closed: [Range<Int>], unclosed: Int?) {
        guard text.markdown.containsBytes(of: "<!--") else { return ([], nil) }
        let bytes = Array(text.markdown.utf8)
        var closed: [Range<Int>] = []
        for start in ProseNotes(text).comments.sorted() where start >= closed.last?.upperBound ?? 0 {
            guard bytes.dropFirst(start).starts(with: opening) else { continue }
            guard let end = end(ofCommentAt: start, in: bytes) else { return (closed, start) }
            closed.append(start..<end)
        }
        return (closed, nil)
    }

    /// Overwrites the content of comments, so that no search or output finds it. Offsets and block quotes are kept.
    static func emptying(_ comments: [Range<Int>], in text: String) -> String {
        guard !comments.isEmpty else { return text }
        var bytes = Array(text.utf8)
        for comment in comments {
            for offset in comment.dropFirst(opening.count).dropLast(closing.count)
            where bytes[offset] > Byte.space && bytes[offset] != Byte.greaterThan {
                bytes[offset] = Byte.period
            }
        }
        return String(decoding: bytes, as: UTF8.self)
    }

    static func removing(_ comments: [Range<Int>], from text: String) -> String {
        guard !comments.isEmpty else { return text }
        let bytes = Array(text.utf8)
        let starts = [0] + comments.map(\.upperBound)
        let ends = comments.map(\.lowerBound) + [bytes.count]
        return String(decoding: zip(starts, ends).flatMap { bytes[$0..<$1] }, as: UTF8.self)
    }
}
