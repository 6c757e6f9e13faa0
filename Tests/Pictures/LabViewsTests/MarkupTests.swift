import Testing

@testable import LabViews

@Suite("Markup literals")
struct MarkupTests {
    private let text = "<b>&\"'"

    @Test func stringsAreEscapedInTextAndInQuotedAttributes() {
        let double: Markup = "<p title=\"\(text)\">\(text)</p>"
        #expect(double.source == "<p title=\"&lt;b&gt;&amp;&quot;'\">&lt;b&gt;&amp;&quot;'</p>")
        let single: Markup = "<p title='a \(text)'>"
        #expect(single.source == "<p title='a &lt;b&gt;&amp;&quot;&#39;'>")
    }

    @Test func nestedLiteralsEscapeExactlyOnce() {
        let escaped = "<i>&lt;b&gt;&amp;&quot;'</i>"
        let (list, optional): ([String], String?) = ([text], text)
        let markup: Markup = """
            \(list.map { "<i>\($0)</i>" })\(optional.map { "<i>\($0)</i>" })\(if: true, "<i>\(text)</i>")
            \(if: false, "<hr>")
            """
        #expect(markup.source == escaped + escaped + escaped)
    }

    @Test func invisibleCharactersAreShown() {
        #expect(Markup.text("é\u{0}\u{202E}\t\n\u{FFFE}<").source == "é\\u0000\\u202e    \n\u{FFFD}&lt;")
    }

    @Test func indentationIsDroppedFromLiteralsButNotFromValues() {
        let markup: Markup = """
            <p id="\(1)"
              hidden>
              two
              words
              <b>\("a\n  b")</b>
              \(raw: "<br>\n")
            </p>
            """
        #expect(markup.source == "<p id=\"1\" hidden>two words<b>a\n  b</b><br>\n</p>")
    }
}
