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

    @Test("A long value is folded")
    func folding() async throws {
        let list = "Array.from({ length: COUNT }, (_, _id) => ({ _id, name: 'x'.repeat(40) }))"
        #expect(try await !shell(after: list.replacing("COUNT", with: "10")).contains("<details"))
        #expect(try await shell(after: list.replacing("COUNT", with: "11")).contains("<summary>6 more lines<"))
    }

    @Test("A reply of twenty lines is not folded")
    func replies() async throws {
        let fields: String = (1...18).map { "field\($0): 0" }.joined(separator: ", ")
        #expect(try await !shell(after: "({ \(fields) })").contains("<details"))
    }

    @Test("Events of different kinds are a table")
    func events() async throws {
        let shell = try await shell(after: "faults.kill('shard-01', '20s'); wait('1m')", "cluster.events()")
        #expect(shell.contains(#"<th scope="col">event</th>"#) && shell.contains("<td>election won</td>"))
    }

    @Test("A chart is shown below the input that last created it")
    func chart() async throws {
        let create = "charts.create({ title: 'Disk', metric: 'disk_used' })"
        let entries = try await shell(after: "wait('1m')", create, create, "'Disk'").split(separator: "<li id=")
        #expect(entries.dropFirst().map { $0.contains("<figcaption>Disk<") } == [false, false, true, false])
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
