import DataFiles
import Foundation
import LabEngine
import LabFormat
import TestSupport
import Testing

@testable import LabLibrary

@Suite("The origin of a lab decides its rules")
struct LegacyEditionTests {
    private static func text(head: String = "", setup: String = "") -> String {
        """
        ---
        title: Orders
        sandbox: { shards: 1 }
        \(head)
        ---

        ```shell setup
        db.orders.insertMany(Array.from({ length: 100 }, (_, _id) => ({ _id })))
        \(setup)
        ```

        ## Shrink

        ```check points=5 "At most 50 orders"
        db.orders.countDocuments() <= 50
        ```

        ```shell solution
        db.orders.renameCollection("archive")
        ```
        """
    }

    private func texts(in folder: LabsFolder) throws -> LogicTexts { try folder.texts(ofLab: "shop/orders") }

    private func pack(_ text: String = text(), origin: LabOrigin) throws -> Pack {
        let pack = try Pack(name: "shop", files: ["shop/orders.md": Array(text.utf8)], origin: origin)
        return try Pack(bytes: pack.archive(), fileName: "shop.labs")
    }

    private func sessionAfterDeleting(in texts: LogicTexts) throws -> Session {
        let lab = try PlayableLab.edition(texts).lab
        var session = try Session(lab, identity: SessionIdentity(lab: lab.id, learner: "ann"))
        _ = session.handle(.command("db.orders.deleteMany({})"))
        _ = session.handle(.check)
        return session
    }

    @Test(arguments: ["", "shardlab: 0.1.0", "shardlab: 0.12.0", "shardlab: 0.13.0"])
    func deletingTheDataOfALabFileEarnsNothing(_ key: String) throws {
        let texts = try texts(in: LabsFolder(name: "labs", files: ["shop/orders.md": Array(Self.text(head: key).utf8)]))
        #expect(try sessionAfterDeleting(in: texts).points == 0)
        #expect(try texts.edition?.logic == self.texts(in: pack(origin: .current).folder).edition?.logic)
    }

    @Test func onlyTheFilesOfALegacyEditionMayBeInWindows1252() throws {
        let files: [String: [UInt8]] = [
            "shop/orders.md": Array(Self.text(head: "data: [{ file: towns.csv, into: shop.towns }]").utf8),
            "shop/towns.csv": Array("town\r\nK".utf8) + [0xF6] + Array("ln\r\n".utf8),
        ]
        let old = try texts(in: LabsFolder(name: "labs", files: files, labOrigin: .before14))
        #expect(old.files.map { $0.content?.text } == [Array("town\nKöln\n".utf8)])
        let new = try texts(in: LabsFolder(name: "labs", files: files))
        #expect(new.files.first?.problem?.message.hasSuffix("not encoded as UTF-8") == true)
    }

    @Test func anInstalledPackKeepsTheRulesOfItsFormat() throws {
        let installed = InstalledPacks(dataFolder: try temporaryFolder())
        for (origin, points) in [(LabOrigin.before14, 5), (.current, 0)] {
            #expect(try !installed.install(pack(origin: origin)).isUnchanged)
            #expect(try sessionAfterDeleting(in: texts(in: installed.folders()[0])).points == points)
        }
        #expect(try sessionAfterDeleting(in: texts(in: installed.replacedFolders()[0])).points == 5)
    }

    @Test("A lab for 0.13.0 keeps its edition, unless it gets another load script", arguments: [false, true])
    func sameEdition(usesScript: Bool) throws {
        let text = Self.text(head: "shardlab: 0.13.0", setup: usesScript ? #"files.read("shard_test.py")"# : "")
        let logics = try [LabOrigin.before14, .current].map {
            try texts(in: pack(text, origin: $0).folder).edition?.logic
        }
        #expect((logics[0] != logics[1]) == usesScript)
    }

    @Test(arguments: [(LabOrigin.release14, 0), (LabOrigin.current, 5)])
    func aStepWithOnlyCommentsKeepsItsMaximum(origin: LabOrigin, points: Int) throws {
        let text = Self.text().replacing("## Shrink\n", with: "## Shrink\n```step\n# minutes: 3\n```\n")
        let packed = try texts(in: pack(text, origin: origin).folder)
        #expect(packed.edition?.lab.points == points)
        // 0.14.0 stored no origin.
        let json = try JSONLine.encode(packed).replacing(#""origin":23,"#, with: "")
        #expect(try JSONLine.decode(LogicTexts.self, from: json).edition?.lab.points == points)
    }

    @Test func aSubmissionCannotClaimToBeLegacy() throws {
        let texts = try texts(in: pack(origin: .before14).folder)
        #expect(try JSONLine.decode(LogicTexts.self, from: JSONLine.encode(texts)).origin == .before14)
        var rows = try Submission.text(of: sessionAfterDeleting(in: texts), edition: texts).split(separator: "\n")
        var seal = try JSONLine.decode(Submission.Seal.self, from: String(rows.removeLast()))
        let body = rows.map { $0 + "\n" }.joined().replacing(#/"origin":\d+/#, with: #""legacy":true"#)
        try #require(body.contains(#""legacy":true"#))
        seal.digest = SHA256Text.of(body)
        let edited = try Submission(bytes: Array((body + JSONLine.encode(seal) + "\n").utf8))
        #expect(edited.edition?.origin == .current)
    }
}
