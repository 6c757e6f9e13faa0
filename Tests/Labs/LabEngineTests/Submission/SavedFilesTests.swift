import Foundation
import Testing

@testable import LabEngine

@Suite("Submissions are read however people save them")
struct SavedFilesTests {
    private func text() throws -> String {
        var session = try Shop.session()
        session.type(ReplayTests.inputs)
        return try Submission.text(of: session)
    }

    private func verify(_ bytes: [UInt8]) throws -> Verification {
        let edition = LabEdition(lab: try Sample.lab(Shop.text), enhancements: [])
        return Grading(bytes) { _ in [GradingEdition(edition, source: "labs")] }.verification
    }

    @Test("Accepts other line endings, byte order marks, UTF-16, blank lines and a surrounding email")
    func accepted() throws {
        let text = try text()
        let quoted = text.split(separator: "\n").map { "> \($0)\n" }.joined()
        let saved: [String: [UInt8]] = [
            "Windows": Array(text.replacing("\n", with: "\r\n").utf8),
            "old Mac": Array(text.replacing("\n", with: "\r").utf8),
            "mark": [0xEF, 0xBB, 0xBF] + Array(text.utf8), "no last line end": Array(text.dropLast().utf8),
            "another line end": Array((text + "\n").utf8),
            "no-break spaces": Array(text.replacing(" ", with: "\u{A0}").utf8),
            "blank lines": Array(text.replacing("\n", with: "\n\n").utf8),
            "UTF-16": Array(try #require(text.data(using: .utf16))),
            "UTF-16 without a mark": Array(try #require(text.data(using: .utf16LittleEndian))),
            "mail": Array("Dear Ms Miller,\n\nhere is my work:\n\(quoted)\n-- \nAnn\n".utf8),
        ]
        for (name, bytes) in saved { #expect(try verify(bytes).reason == nil, "\(name)") }
    }

    @Test("An unreadable file is refused with the cause")
    func refused() throws {
        let text = try text()
        let broken = text.split(separator: "\n").map { row in
            row.utf8.count < 80 ? "\(row)\n" : "\(row.prefix(76))\n\(row.dropFirst(76))\n"
        }.joined()
        let saved: [(String, [UInt8])] = [
            ("Its lines were wrapped", Array(broken.utf8)),
            ("Its quotation marks were changed", Array(text.replacing("\"", with: "\u{201D}").utf8)),
            ("Its quotation marks were changed", Array(text.replacing("\"", with: "&quot;").utf8)),
            (
                "It is truncated: its first line is missing",
                Array(text.split(separator: "\n").dropFirst().joined(separator: "\n").utf8)
            ),
            ("It is empty", Array("\n\n".utf8)),
            ("It is a zip archive or an office document", Array("PK\u{3}\u{4}rest".utf8)),
            ("It is a PDF", Array("%PDF-1.7".utf8)), ("It is a progress file", Array("SQLite format 3\u{0}".utf8)),
        ]
        for (reason, bytes) in saved {
            let found = try verify(bytes).reason ?? ""
            #expect(found.hasPrefix(reason), "\(found)")
        }
    }

    @Test("Work that was recorded without a name can be handed in under one, and says so; named work cannot")
    func named() throws {
        let unnamed = try Submission.text(of: Shop.session(learner: SessionIdentity.unnamed), name: "Ada Lovelace")
        let verification = try verify(Array(unnamed.utf8))
        #expect(verification.reason == nil)
        #expect(verification.learner == "Ada Lovelace")
        #expect(verification.recordedAs == "me")
        let renamed = try Submission.text(of: Shop.session(learner: "ann"), name: "Ada Lovelace")
        #expect(try verify(Array(renamed.utf8)).reason?.contains("but handed in by") == true)
    }
}
