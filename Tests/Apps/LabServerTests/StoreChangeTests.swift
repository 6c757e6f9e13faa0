import Classroom
import Foundation
import LabEngine
import LabHosting
import Storage
import StoreTestSupport
import TestSupport
import Testing

@Suite("A running server follows a merge, a rename and a restored backup")
struct StoreChangeTests {
    private static let lab = SmallClass.lab

    /// Types a line on the page that the learner gets now.
    @discardableResult
    private func type(_ line: String, as learner: SmallClass.Member, on site: Site) async throws -> Site.Answer {
        let version = try await site.get(Self.lab, headers: learner.headers).version
        return try await site.post(Self.lab, ["do": "line", "line": line, "n": version], headers: learner.headers)
    }

    @Test("Both browsers continue the merged attempt, which counts for the class and is downloaded as recorded")
    func merged() async throws {
        let small = try await SmallClass()
        let (site, store) = (small.site, small.classes.progress)
        _ = try await site.get(Self.lab, headers: small.first.headers)
        try await type("db.items.insertOne({ _id: 4711 })", as: small.second, on: site)
        try store.merge(person: small.second.id, into: small.first.id)
        try store.rename(person: small.first.id, to: "Learner 09")

        #expect(try await site.get(Self.lab, headers: small.first.headers).body.contains("_id: 4711"))
        #expect(try await type(":check", as: small.second, on: site).status == 200)
        let attempts = try small.classes.attempts(in: small.labClass.id)
        #expect(attempts.map(\.person) == [small.first.id, small.first.id])
        #expect(attempts.map(\.status.points) == [0, 4])

        let download = try await site.get("\(Self.lab)/submission", headers: small.first.headers)
        let submission = try Submission(bytes: download.bytes)
        #expect(submission.learner == "Learner 08")
        #expect(submission.header.salt == small.labClass.salt(learner: "Learner 08", lab: "sample/shop"))
    }

    @Test(
        "While the file is gone nothing is accepted; with a backup in its place, work continues from there",
        .disabled(if: TestStore.isPostgres, "It needs the SQLite file."))
    func restored() async throws {
        let small = try await SmallClass()
        let site = small.site
        let file = site.folder.appending(path: DataStore.fileName)
        try await type("'before the backup'", as: small.first, on: site)
        let backup = try Data(contentsOf: file)
        let version = try await type("'after the backup'", as: small.first, on: site).version

        try FileManager.default.removeItem(at: file)
        let refused = try await site.post(Self.lab, ["do": "check", "n": version], headers: small.first.headers)
        #expect(refused.status == 503)
        #expect(site.log.messages.contains { $0.contains("was moved or deleted") })
        #expect(!FileManager.default.fileExists(atPath: file.path))

        try backup.write(to: file)
        let page = try await type("'again'", as: small.first, on: site)
        #expect(page.status == 200 && !page.body.contains("after the backup"))
        #expect(try site.storedLines().map(\.input) == [.command("'before the backup'"), .command("'again'")])
    }
}
