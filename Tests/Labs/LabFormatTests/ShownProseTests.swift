import ShellSyntax
import Testing

@testable import LabFormat

@Suite("Prose with its values")
struct ShownProseTests {
    private let values = Substitution(["n": "5", "glob": "*a*"])

    @Test("An escaped variable and code in other languages are not replaced")
    func escapes() {
        let blocks = values.blocks(of: "${n} \\${n} `${n} \\${n}`\n\n```bash\necho ${n} \\${n}\n```")
        let code = ProseBlock.code(language: "bash", text: "echo ${n} \\${n}\n")
        #expect(blocks == [.paragraph([.text("5 ${n} "), .code("5 ${n}")]), code])
    }

    @Test("A value is text, whether it is replaced before or after parsing", arguments: ["${glob}", "*a*"])
    func values(_ text: String) {
        #expect(values.texts(of: "_b_ \(text)") == [.emphasis([.text("b")]), .text(" *a*")])
    }

    @Test(
        "A quoted value is text",
        arguments: [
            "**a**", "`", "<kbd>a</kbd>", "[a](http://b)", "www.example.org", "# a", "1. a", "${n}", "é\u{FFFB}",
        ])
    func literal(_ value: String) {
        let quoted = ProseLiteral.quoted(value)
        #expect(values.blocks(of: "\(quoted) `\(quoted)`") == [.paragraph([.text("\(value) "), .code(value)])])
        #expect(values.source(of: "${n} \(quoted)") == "5 \(value)")
    }

    @Test("Only a question of several lines has blocks, and its title leaves them out")
    func questions() {
        #expect(values.question("# of shards?\n").lead.plainText.trimmed == "# of shards?")
        let ask = "Given:\n\n```js\nf()\n```\n\nWhat is **${n}**?"
        #expect(values.question(ask).lead == [.text("Given:")] && values.question(ask).body.count == 2)
        #expect(values.plain(ask) == "Given: What is 5?")
    }

    @Test func aVariableCanEndAnExpression() {
        #expect(TextValues.pieces("{{= 1 + ${n}}}.") == [.value("1 + ${n}"), .text(".")])
    }

    @Test(
        "Code gets colours by its language",
        arguments: [
            ("JSON", "{\"a\": 1}", "string \"a\", constant 1"),
            ("bash", "ls a#b \\\n  c 'd #' # e", "function ls, string 'd #', comment # e"),
            ("yaml", "- a: it's \"b\\\"\"\nc:d", "function a, string \"b\\\"\""), ("text", "f(1)", ""),
        ])
    func colours(language: String, code: String, expected: String) {
        let pieces = CodePiece.all(in: code, language: language)
        #expect(
            pieces.compactMap { piece in piece.kind.map { "\($0) \(piece.text)" } }.joined(separator: ", ") == expected)
    }

    @Test("Any text survives colouring and quoting")
    func fuzz() {
        let parts = ["\"", "'", "\\", "#", " ", "\n", "a", ":", "-", "é", "`", "/", "${", "}", "\u{FFF9}", "\u{FFFB}"]
        var seed: UInt64 = 26
        for _ in 0..<300 {
            let text = (0..<12).map { _ -> String in
                seed = seed &* 6_364_136_223_846_793_005 &+ 1
                return parts[Int(seed >> 60)]
            }.joined()
            for language in ["js", "bash", "yaml"] {
                #expect(CodePiece.all(in: text, language: language).map(\.text).joined() == text)
            }
            #expect(ProseLiteral.unquoted(ProseLiteral.quoted(text)) == text)
            _ = values.title(of: text)
        }
    }
}
