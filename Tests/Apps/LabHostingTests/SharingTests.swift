import BSON
import LabFormat
import TestSupport
import Testing

@testable import LabEngine

@Suite("Documents that attempts share")
struct SharingTests {
    /// Whether the pool already holds an equal document, in other memory than this one.
    private func isShared(_ id: String) -> Bool {
        let document: BSONDocument = ["_id": .string(id), "text": .string(String(repeating: "x", count: 2_000))]
        return DocumentPool.setup.intern(document).bytes.withUnsafeBytes { pooled in
            document.bytes.withUnsafeBytes { $0.baseAddress != pooled.baseAddress }
        }
    }

    @Test("Large documents of a set-up are shared, and a learner's are not")
    func setup() throws {
        let insert = { (id: String) in "db.notes.insertOne({ _id: '\(id)', text: 'x'.repeat(2000) })" }
        let update =
            "db.notes.insertOne({ _id: 'updated' }); db.notes.updateMany({}, { $set: { text: 'x'.repeat(2000) } })"
        let text = SampleLab.shop.replacing(
            "## Fill it", with: "```shell setup\n\(update)\n\(insert("author"))\n```\n\n## Fill it")
        let lab = try #require(parseLab(text: text, path: "labs/sample/shop.md").lab)
        var session = try Session(lab, identity: SessionIdentity(lab: lab.id, learner: "ann"))
        _ = session.handle(.command(insert("learner")))
        #expect(isShared("author"))
        #expect(isShared("updated"))
        #expect(!isShared("learner"))
    }
}
