import ShellSyntax
import Testing

@Suite struct OpenInputTests {
    @Test(arguments: [
        "if (a)", "if (a) b; else", "for (const x of y)", "for (;;)", "while (a)", "do", "do a;", "do { a } while",
        "try { a }", "try { a } catch (e)", "function", "function g", "function g()", "x =>", "(a, b) =>",
        "const f = () =>", "1 +", "a &&", "a = b ||", "!", "-", "typeof", "new", "a ?", "a ? b", "a ? b :", "a,", "a =",
        "a +=", "let b =", "const c = 1,", "const", "db.", "db?.", "db.t.find().", "1 + // and", "1 +\n", "if (a) {",
        "f(", "f({ a: 1,", "[1", "`a", "`a${b", "/* a", "f(1 2", "a /* b\nc",
        "switch (a)", "switch (a) {\ncase 1:", "a +\n\n", "`a\n${b", "f(`a}`, {\nb", "x = /[(]/ +", "f(/a/, [\n",
        "a\n.b(",
    ]) func waits(_ text: String) {
        #expect(OpenInput.isOpen(text))
    }

    @Test(arguments: [
        "", "a", "a;", "if (a) b", "if (a) { b }", "let a", "const a", "'a", "f(]", "f(1))", "()", "throw", "return",
        "a b", "/a", "use test", "show dbs", "db.t.find()", "1e", "class A", "x => {}", "// a (",
        "db.t.find({ a: /\\(/ })", "a = b / c\n(d / e)", "f(`}`)", "`a\n)`", "a[0] / 2", "/* ( */ a\nb", "'(' + \"[\"",
        "if (a) /[(]/.test(b)",
    ]) func isComplete(_ text: String) {
        #expect(!OpenInput.isOpen(text))
    }

    /// Otherwise each line would have all lines before it parsed again.
    @Test(arguments: ["[\n", "f(() => {\n", "1 +\n"]) func theParserRunsOnlyWhereBracketsAreClosed(_ opening: String) {
        var input = OpenInput()
        _ = input.append(opening.dropLast())
        let before = input.parsedBytes
        var isOpen = true
        for _ in 0..<1_000 { isOpen = input.append("  1 +") && isOpen }
        #expect(isOpen && input.parsedBytes == before)
    }

    @Test(arguments: [
        ".find()", "  .limit(3)", "?.a", "&& b", "|| c", "else b", "catch (e) {}", "? a : b", "= 1", "=> 1",
    ])
    func continuesTheLineBefore(_ line: String) {
        #expect(OpenInput.continuesLine(line))
    }

    @Test(arguments: ["", "a", "(a)", "[1]", "-1", "+1", "/a/", "...a", ":check", "> a", "// .a", ".5", "`a`", "}"])
    func beginsAnInput(_ line: String) {
        #expect(!OpenInput.continuesLine(line))
    }

    @Test func aLineThatBeginsWithADotSaysWhereTheDotBelongs() {
        do {
            _ = try Parser.parse(".find()").get()
            Issue.record("It is accepted.")
        } catch {
            #expect(
                error.text == ". is not allowed here. It continues the previous line: move it to the end of that line.")
        }
    }
}

extension OpenInput {
    /// Whether a text is still incomplete after its last line.
    static func isOpen(_ text: String) -> Bool {
        var input = OpenInput()
        var isOpen = false
        for line in text.split(separator: "\n", omittingEmptySubsequences: false) { isOpen = input.append(line) }
        return isOpen
    }
}
