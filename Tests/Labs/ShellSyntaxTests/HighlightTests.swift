import ShellSyntax
import Testing

@Suite struct HighlightTests {
    private func highlights(_ text: String) -> [String] {
        Highlight.all(in: text).map { "\($0.kind) \(SourceText(text).slice($0.span))" }
    }

    @Test(arguments: [
        (#"sh.addShard("é", 2) // new"#, ["function addShard", #"string "é""#, "constant 2", "comment // new"]),
        ("const a = { for: true }.delete()", ["keyword const", "constant true", "function delete"]),
        ("a / 2 / b.match(/x'/i)", ["constant 2", "function match", "string /x'/i"]),
        ("`a${ { b: 1 }.b }c` + 2", ["string `a${", "constant 1", "string }c`", "constant 2"]),
        ("1 'open\n# 2\nnull", ["constant 1", "constant null"]),
    ])
    func kinds(text: String, expected: [String]) {
        #expect(highlights(text) == expected)
    }

    @Test func highlightsOfBrokenTextsAreOrderedAndInRange() {
        let pieces = ["`", "${", "}", "/", "*", "'", "\\", "\n", "a", "(", "1", "é"]
        for number in 0..<12 * 12 * 12 * 12 {
            let text = [1, 12, 144, 1_728].map { pieces[number / $0 % 12] }.joined()
            let bounds = Highlight.all(in: text).flatMap { [$0.span.start, $0.span.end] } + [text.utf8.count]
            #expect(bounds == bounds.sorted(), "\(text)")
        }
    }
}
