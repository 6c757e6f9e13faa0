import Foundation
import TestSupport
import Testing

@testable import LabServer

@Suite("The shell on a lab's page")
struct ShellBoxTests {
    /// The page from the shell's log on.
    private func shell(after lines: String..., lab: String = Site.lab) async throws -> String {
        let page = try await Site.page(of: lab, after: lines)
        return String(page[try #require(page.firstRange(of: #"id="log""#)).upperBound...])
    }

    @Test("A command without output is echoed, in colours and protected from translation")
    func echo() async throws {
        let typed = """
            <pre class="typed" translate="no"><span class="hl-keyword">const</span> z = \
            <span class="hl-string">'&lt;'</span></pre>
            """
        #expect(try await shell(after: "const z = '<'").contains(typed))
    }

    @Test("Values are coloured, and sentences are not")
    func values() async throws {
        #expect(try await shell(after: "({ n: 6 * 7 })").contains(#"{ n: <span class="hl-constant">42</span> }"#))
        #expect(try await shell(after: "print('took', 6 * 7, 'ms')").contains(">took 42 ms<"))
    }

    /// The text of each block of output, without its markup.
    private func blocks(after lines: String...) async throws -> [String] {
        let page = try await Site.page(of: Site.lab, after: lines)
        let last = try #require(page.components(separatedBy: "<li id=\"exchange-").last)
        return last.components(separatedBy: "<pre class=\"value\"").dropFirst().map {
            String("<\($0.components(separatedBy: "</pre>")[0])".replacing(/<[^>]*>/, with: ""))
        }
    }

    @Test("A long value is folded")
    func folding() async throws {
        let list = "Array.from({ length: COUNT }, (_, _id) => ({ _id, name: 'x'.repeat(40) }))"
        #expect(try await !shell(after: list.replacing("COUNT", with: "12")).contains("<details"))
        #expect(try await shell(after: list.replacing("COUNT", with: "13")).contains("<summary>6 more lines<"))
    }

    @Test("A small document takes one line, and a very long string is cut")
    func documents() async throws {
        let insert = "db.t.insertMany([1, 2].map(_id => ({ _id, a: { b: [1, '{'] }, pad: 'x'.repeat(9000) })))"
        let fields = "a: { b: [ 1, '{' ] }, pad: 'xxxxxxxxxxxx\u{2026}'"
        #expect(
            try await blocks(after: insert, "db.t.find()") == ["[ { _id: 1, \(fields) },\n  { _id: 2, \(fields) } ]"])
    }

    @Test("The fields of a larger document fill the lines")
    func replies() async throws {
        let fields: String = (1...18).map { "field\($0): 0" }.joined(separator: ", ")
        let text = try #require(try await blocks(after: "({ \(fields) })").first)
        #expect(text.replacing("\n ", with: "") == "{ \(fields) }" && text.split(separator: "\n").count == 3)
    }

    @Test(
        "A text that the learner has laid out stays as it is",
        arguments: [
            (#"JSON.stringify({ a: [1] }, null, 2)"#, "{\n  &quot;a&quot;: [\n    1\n  ]\n}"),
            (#"'{\n  a,\n'"#, "{\n  a,"), (#"'[\na\n]'"#, "[\na\n]"),
        ])
    func ownLayout(line: String, shown: String) async throws {
        #expect(try await blocks(after: line).first?.hasPrefix(shown) == true)
    }

    @Test(
        "A long reply begins with its most useful fields, and the rest is one click away",
        arguments: [
            ("sh.status()", "shardKey: { n: 1 }", "clusterId"),
            ("db.t.find({ n: 1 }).explain('executionStats')", "totalDocsExamined: 1", "planCacheKey"),
            ("db.t.explain().aggregate([])", "splitPipeline: null", "planCacheKey"),
            ("db.t.getShardDistribution()", "docs: 1, chunks: 1 }", "estimated"),
            ("db.t.insertMany(Array.from({ length: 1500 }, (_, n) => ({ n })))", "... and 1499 more", "'19'"),
        ])
    func digest(line: String, useful: String, rest: String) async throws {
        let blocks = try await blocks(after: "sh.shardCollection('shop.t', { n: 1 }); db.t.insertOne({ n: 1 })", line)
        try #require(blocks.count == 2)
        #expect(blocks[0].split(separator: "\n").prefix(7).contains { $0.contains(useful) }, "\(blocks[0])")
        #expect(!blocks[0].contains(rest) && blocks[1].contains(rest))
    }

    @Test("Buttons are not echoed, and the shell only says what the step's pane does not")
    func buttons() async throws {
        let log = try await shell(after: ":hint", ":check", "db.t.insertOne({})", ":undo", ":next", lab: SampleLab.base)
        let entries = try #require(log.components(separatedBy: "</ol>").first).components(separatedBy: "<li id=")
        try #require(entries.count == 4)
        #expect(entries[2].contains("Undone: ") && entries[3].contains("class=\"error\""))
        #expect(!entries[2...].contains { $0.contains("class=\"typed\"") })
    }

    @Test("Events of different kinds are a table")
    func events() async throws {
        let shell = try await shell(after: "faults.kill('shard-01', '20s'); wait('1m')", "cluster.events()")
        #expect(shell.contains(#"<th scope="col">event</th>"#) && shell.contains("<td>election won</td>"))
    }

    @Test("The command field mentions a database only if there is a cluster")
    func placeholder() async throws {
        #expect(try await shell().contains("Database: shop"))
        let bare = try await shell(lab: Site.lab.replacing("{ shards: 2 }", with: "{ shards: 0 }"))
        #expect(!bare.contains("Database") && !bare.contains("sh.status"))
    }

    @Test("A response to the page's script leaves out the entries that the page has, unless the page is stale")
    func knownEntries() async throws {
        let site = try Site()
        func type(_ line: String, on version: String) async throws -> String {
            try await site.post("/labs/sample/shop", ["do": "line", "line": line, "n": version]).body
        }
        _ = try await type("'first'", on: "0")
        let next = try await type("'second'", on: "1")
        #expect(next.contains(#"<li id="exchange-1" data-keep>"#) && next.contains("'second'"))
        let stale = try await type("'third'", on: "1")
        #expect(stale.contains("'first'") && stale.contains("'second'"))
    }
}
