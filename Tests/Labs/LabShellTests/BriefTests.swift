import LabSandbox
import LabShell
import Testing

/// The abbreviated form in which values are displayed.
@Suite struct BriefTests {
    private func result(_ source: String) -> ShellResult {
        var bench = Bench()
        return bench.shell.run(source, on: &bench.sandbox)
    }

    private func text(_ source: String) -> String? {
        guard case .text(let text, _)? = result(source).brief.last else { return nil }
        return text
    }

    @Test func omitsTheClusterTimeFromReplies() {
        let result = result("sh.enableSharding('x')")
        #expect(result.brief == [.text("{ ok: 1 }", hasCut: false)])
        #expect(result.text.contains("$clusterTime") && result.text.contains("operationTime"))
        #expect(text("({ operationTime: 1 })") == nil)
    }

    @Test func longListsAreCutWithACount() {
        let many = "db.t.insertMany(Array.from({ length: 1800 }, (_, i) => ({ _id: i })))"
        #expect(text(many)?.hasSuffix("    '19': 19,\n    ... and 1,780 more\n  }\n}") == true, "\(text(many) ?? "")")
        #expect(result(many).text.contains("'1799': 1799"))
        #expect(
            text("Array.from({ length: 1200 }, (_, i) => ({ _id: i, name: 'a' }))")?.hasSuffix("... and 1,180 more\n]")
                == true)
        #expect(text("Array.from({ length: 1200 }, (_, i) => i)")?.hasSuffix("... and 1,100 more\n]") == true)
        #expect(text("Array.from({ length: 20 }, (_, i) => ({ _id: i }))") == nil)
        #expect(
            text("db.t.insertOne({ _id: 1, n: Array(200).fill(5) }); db.t.find()")?.contains("... and 100 more") == true
        )
    }

    @Test func printedValuesAreNotTruncated() {
        #expect(result("print(sh.enableSharding('x'), Array(200).fill({ a: 1 }))").brief.isEmpty)
    }

    @Test func equalDocumentsBecomeATable() throws {
        let result = result("cluster.tiers()")
        guard case .table(let table)? = result.brief.first else {
            Issue.record("\(result.text)")
            return
        }
        #expect(table.columns == ["name", "vCPUs", "memoryGB", "cacheGB", "diskGB", "diskIOPS", "totalCacheGB"])
        #expect(table.rows.first == ["M10", "2", "2", "0.5", "10", "3000", "1.6"])
        #expect(table.numeric == [1, 2, 3, 4, 5, 6] && table.further == 0)
    }

    @Test func eventsOfDifferentKindsShareAColumnForTheirDetails() {
        let result = result(
            "[{ at: 1, event: 'down' }, { at: 2, event: 'won', term: 3, why: 'x'.repeat(60) }, { at: 3, event: 'up', id: 7 }]"
        )
        guard case .table(let table)? = result.brief.first else {
            Issue.record("\(result.text)")
            return
        }
        #expect(table.columns == ["at", "event", "details"])
        #expect(table.rows.map { $0[2].prefix(15) } == ["", "term: 3, why: x", "id: 7"])
        #expect(table.fallback == .text(result.text, hasCut: false))
    }

    /// Documents are unchanged, so that they can be compared with a manual's; so are items that each fit on a line.
    @Test(arguments: [
        "db.t.insertMany([{ _id: 1, a: 'x'.repeat(50), b: 2 }, { _id: 2, a: 'x'.repeat(50), b: 3 }]); db.t.find().toArray()",
        "[{ a: 1, b: 2 }, { a: 3, b: 4 }]", "[{ a: 'x'.repeat(130), b: 1 }, { a: 'y'.repeat(130), b: 2 }]",
        "[{ a: 1, b: 2, c: 3, d: 'x'.repeat(70) }, { e: 1, f: 2, g: 4, d: 'x'.repeat(70) }]",
    ]) func otherListsStayAsTheyAre(_ source: String) {
        #expect(result(source).brief.isEmpty)
    }
}
