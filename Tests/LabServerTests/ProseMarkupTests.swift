import LabViews
import Testing

@testable import LabServer

@Suite("Prose as HTML")
struct ProseMarkupTests {
    @Test("A table has header cells, alignment and inline markup, and its text is escaped")
    func table() {
        let prose = ProseMarkup { $0.replacing("${x}", with: "<i>|") }
        let markup: Markup = "\(prose.parts("a | b | c\n--|:-:|--:\n`x \\| y` | **${x}** | <b>"))"
        #expect(
            markup.source == """
                <div class="prose-table" tabindex="0" role="group" aria-label="Table"><table><thead><tr>\
                <th scope="col">a</th><th scope="col" class="center">b</th><th scope="col" class="number">c</th>\
                </tr></thead><tbody><tr><td><code>x | y</code></td><td class="center"><strong>&lt;i&gt;|</strong></td>\
                <td class="number">&lt;b&gt;</td></tr></tbody></table></div>
                """)
    }
}
