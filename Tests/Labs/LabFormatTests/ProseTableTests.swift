import Testing

@testable import LabFormat

/// Tables are read as GitHub reads them.
struct ProseTableTests {
    private func table(_ markdown: String) throws -> ProseTable {
        let blocks = ProseBlock.blocks(of: markdown)
        let tables = blocks.compactMap { if case .table(let table) = $0 { table } else { nil } }
        return try #require(tables.first, "\(blocks)")
    }

    private func row(_ cells: String...) -> [[ProseText]] { cells.map { $0.isEmpty ? [] : [.text($0)] } }

    @Test(arguments: [
        "| a | b | c | d |\n|---|:--|:-:|--:|\n| 1 | 2 | 3 | 4 |\n", "a|b|c|d\n--- | :- | :-: | -:\n1|2|3|4",
        "  | a | b | c | d |  \n  |-|:-|:-:|-:| \n  | 1 | 2 | 3 | 4 | \n\nText.",
    ])
    func headerAlignmentsAndRowsAreRead(_ markdown: String) throws {
        let expected = ProseTable(
            alignments: [.left, .left, .center, .right], header: row("a", "b", "c", "d"),
            rows: [row("1", "2", "3", "4")])
        #expect(try table(markdown) == expected)
    }

    @Test func cellsHaveInlineMarkupButNoBlocks() throws {
        let table = try table(
            "| a | b |\n|-|-|\n| **x** `y` | [z][ref] |\n| # 1 | - 2 |\n\n[ref]: https://example.org\n")
        #expect(table.rows[0][0] == [.strong([.text("x")]), .text(" "), .code("y")])
        #expect(table.rows[0][1] == [.link([.text("z")], destination: "https://example.org")])
        #expect(table.rows[1] == row("# 1", "- 2"))
    }

    @Test func markupDoesNotSpanCells() throws {
        #expect(try table("a | b\n--|--\n*x | y*\n`x | y`").rows == [row("*x", "y*"), row("`x", "y`")])
    }

    @Test func anEscapedPipeStaysInItsCell() throws {
        #expect(try table("a | b\n--|--\nx \\| y | `p \\|\\| q`").rows == [[[.text("x | y")], [.code("p || q")]]])
    }

    @Test func shortRowsArePaddedAndLongRowsAreCut() throws {
        #expect(
            try table("a | b\n--|--\n| 1 |\n1 | 2 | 3\n|| 2 |").rows == [row("1", ""), row("1", "2"), row("", "2")])
    }

    @Test func tablesFollowTextAndNestInListsAndQuotes() {
        let table = ProseBlock.table(ProseTable(alignments: [.left], header: row("a"), rows: [row("1")]))
        let text = ProseBlock.paragraph([.text("Text:")])
        #expect(ProseBlock.blocks(of: "Text:\n| a |\n|-|\n| 1 |\n\n| a |\n|-|\n| 1 |") == [text, table, table])
        #expect(ProseBlock.blocks(of: "> | a |\n> |-|\n> | 1 |") == [.quote([table])])
        #expect(
            ProseBlock.blocks(of: "1. Text:\n\n   | a |\n   |-|\n   | 1 |") == [
                .list(start: 1, isTight: false, items: [[text, table]])
            ])
    }

    @Test(arguments: [
        "a | b\nc | d", "| a | b |\n|---|\n| 1 | 2 |", "| a |\n|:|", "    | a |\n    |---|", "```\n| a |\n|---|\n```",
        String(repeating: "|a", count: 33) + "\n" + String(repeating: "|-", count: 33),
    ])
    func otherTextWithPipesIsNotATable(_ markdown: String) {
        #expect(!ProseBlock.blocks(of: markdown).contains { if case .table = $0 { true } else { false } })
    }

    @Test func aPipeInAVariableDoesNotEndACell() {
        let blocks = Substitution(["x": "a|b"]).blocks(of: "| h |\n|-|\n| ${x} |")
        #expect(blocks == [.table(ProseTable(alignments: [.left], header: row("h"), rows: [row("a|b")]))])
    }

    @Test func aQuestionsTitleLeavesOutItsTable() {
        let question = QuestionText("Given:\n\n| a |\n|-|\n| 1 |\n\nWhich one?\n")
        #expect(question.title == "Given: Which one?")
        #expect(QuestionText("a | b?\n").title == "a | b?\n")
    }
}
