import LabFormat

extension Submission {
    package init(text: String) throws(SubmissionError) {
        try self.init(bytes: Array(text.utf8))
    }

    /// Reads a file; a truncated or altered one is rejected with the reason.
    package init(bytes: [UInt8]) throws(SubmissionError) {
        guard bytes.count <= Self.limitBytes else { throw .tooLarge(limitBytes: Self.limitBytes) }
        let rows = try SubmissionRows.find(in: bytes)
        guard let head = try? JSONLine.decode(Head.self, from: rows[0]) else { throw .notASubmission }
        guard head.version == Self.version else { throw .otherVersion(head.version) }
        guard let seal = try? JSONLine.decode(Seal.self, from: rows[rows.count - 1]) else { throw .cut }
        let body = rows.dropLast()
        guard body.count - 1 == seal.lines else { throw .lineCount(sealed: seal.lines, found: body.count - 1) }
        guard SHA256Text.of(body.map { $0 + "\n" }.joined()) == seal.digest else { throw .altered }
        var lines: [JournalLine] = []
        for (index, row) in body.dropFirst().enumerated() {
            guard let line = try? JSONLine.decode(JournalLine.self, from: row) else {
                throw .unreadableLine(index + 1)
            }
            lines.append(line)
        }
        (header, name, edition) = (head.header, head.name, head.edition)
        edition?.origin = .current
        (otherAttempts, otherHelp) = (head.otherAttempts ?? [], head.otherHelp ?? [])
        askDigests = head.askDigests ?? [:]
        self.lines = lines
        self.seal = seal
    }
}

/// Why a file cannot be verified.
package enum SubmissionError: Error, Sendable, Hashable, CustomStringConvertible {
    case notASubmission
    case empty
    /// The file is something else, such as a PDF.
    case otherKind(String)
    case otherVersion(Int)
    case tooLarge(limitBytes: Int)
    case changedMarks
    case brokenLines
    case cut
    case headless
    case lineCount(sealed: Int, found: Int)
    case altered
    case unreadableLine(Int)

    /// Whether the file is not a submission at all, and so may be an unrelated file in the same folder.
    package var isStray: Bool {
        switch self {
        case .notASubmission, .empty, .otherKind: true
        default: false
        }
    }

    package var description: String {
        switch self {
        case .notASubmission: "It is not a submission. Hand in a file that shardlab submit wrote."
        case .empty: "It is empty. Hand in the file that shardlab submit wrote."
        case .otherKind(let kind): "It is \(kind), not a submission. Hand in the file that shardlab submit wrote."
        case .otherVersion(let version):
            "It has format version \(version), but this version of shardlab reads version \(Submission.version). Upgrade shardlab."
        case .tooLarge(let limit): "It is larger than \(limit >> 20) MiB. Hand in the file as shardlab submit wrote it."
        case .changedMarks:
            "Its quotation marks were changed, as word processors and web pages do. Attach the file instead of pasting its text."
        case .brokenLines:
            "Its lines were wrapped, as e-mail programs do with pasted text. Attach the file instead."
        case .cut: "It is truncated: its last line is missing. Hand in the whole file."
        case .headless: "It is truncated: its first line is missing. Hand in the whole file."
        case .lineCount(let sealed, let found):
            "It is truncated or was edited: its journal has \(found) lines instead of \(sealed). Hand in the whole file."
        case .altered: "It was altered: its digest does not match. Hand in the file as shardlab submit wrote it."
        case .unreadableLine(let line):
            "Line \(line) of its journal cannot be read. Hand in the file as shardlab submit wrote it."
        }
    }
}
