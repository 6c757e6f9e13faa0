import Testing

@testable import LabServer

@Suite("Texts of learners on pages")
struct TextTests {
    private static let attack = "<img src=x onerror=alert(1)>\"'><script>alert(1)</script>"

    private func expectHarmless(_ answer: Site.Answer, sourceLocation: SourceLocation = #_sourceLocation) {
        #expect(!answer.body.contains("<img src=x"), sourceLocation: sourceLocation)
        #expect(!answer.body.contains("<script>"), sourceLocation: sourceLocation)
        #expect(!answer.body.contains("\"'>"), sourceLocation: sourceLocation)
    }

    @Test("Names, commands, documents and addresses are shown as text")
    func escaped() async throws {
        let site = try Site(learner: Self.attack)
        let catalogue = try await site.get("/")
        #expect(catalogue.body.contains("&lt;img"))
        expectHarmless(catalogue)
        let shop = "/labs/sample/shop"
        let text = Self.attack.replacing("'", with: "\\'")
        let lines = [
            "db.items.insertOne({ _id: '\(text)' })", "db.items.find()", "db['\(text)'].insertOne({})", "'\(text)'(",
            "throw '\(text)'", ":status \(Self.attack)", ":fill 1 \(Self.attack)",
            "sh.shardCollection('shop.\(text)', { _id: 1 })", "sh.addShard('\(text)')",
        ]
        for line in lines {
            let version = try await site.get(shop).version
            let answer = try await site.post(shop, ["do": "line", "line": line, "n": version])
            #expect(answer.body.contains("&lt;"), "\(line)")
            expectHarmless(answer)
        }
        let encoded = "%3Cimg%20src%3Dx%3E%22%27%3E%3Cscript%3E"
        for path in [
            "\(shop)?mode=\(encoded)", "\(shop)?course=\(encoded)", "/labs/\(encoded)/x", "\(shop)?seed=\(encoded)",
        ] {
            expectHarmless(try await site.get(path))
        }
        expectHarmless(try await site.get("/", headers: ["Host": "\"'><img>"]))
    }
}
