import ShellSyntax
import Testing

@Suite struct CommandWrappingTests {
    @Test func breaksAfterCommasAndOperators() {
        let command = #"for (let i = 1; i <= 7; i++) { nodes.add("a long name" + i, { cpus: 4 }) }"#
        #expect(
            CommandWrapping.lines(command, width: 32) == [
                "for (let i = 1; i <= 7; i++) {", "  nodes.add(\"a long name\" + i, {", "  cpus: 4 }) }",
            ])
        #expect(CommandWrapping.lines("a.b(1, 2)", width: 32) == ["a.b(1, 2)"])
    }

    /// Every line but the last leaves the input open, so the pasted lines are one input. Strings are unchanged.
    @Test(arguments: [
        #"const orders = (from, count) => Array.from({ length: count }, (_, i) => ({ n: from + i, c: ["DE", "FR"][i % 2] }))"#,
        #"db.findings.insertOne({ _id: "a text, with a comma and { a brace", t: (b.ts - a.ts) / 1000, s: 'it is, or not' })"#,
        "f(`a, ${b}, c, d, e`, 1, 2, 3); g(4, 5, 6)", "x.match(/a, b, c, d/), y = 1, z = 2", "f(1, /* a, b */ 2, 3, 4)",
        "f(1, 2) // and, so, on", "a ? b : c, d", "f(1,\n  2, 3, 4,\n  5)",
        "if (a) { b(1, 2); c(3, 4) } else { d(5, 6) }",
    ]) func copiesAreOneInput(_ command: String) {
        for width in [8, 20, 60] {
            let lines = CommandWrapping.lines(command, width: width)
            for count in 1..<max(lines.count, 2) where count < lines.count {
                #expect(OpenInput.isOpen(lines.prefix(count).joined(separator: "\n")), "\(lines)")
            }
            #expect(lines.joined().filter { $0 != " " } == command.filter { $0 != " " && $0 != "\n" })
            let texts = command.matches(of: /"[^"]*"|'[^']*'|`[^`]*`/).map { String($0.output) }
            for text in texts { #expect(lines.contains { $0.contains(text) }, "\(text) \(lines)") }
        }
    }
}
