import LabViews
import Testing

@testable import LabServer
@testable import Scenes

@Suite("Prose as HTML")
struct ProseMarkupTests {
    @Test("Names of parts have their colours, but ordinary words do not")
    func names() {
        let parts = zip(0..., ["web-1", "north"]).map {
            Part(id: $1, name: $1, label: $1, ink: .owner($0), commands: [])
        }
        let prose = ProseMarkup(names: PartNames(parts)) { $0 }
        let markup: Markup = "\(prose.parts("Is web-1, not web-10, north of `north`?"))"
        #expect(
            markup.source == """
                <p>Is <b class="name k1" translate="no">web-1</b>, not web-10, north of \
                <b class="name k2" translate="no">north</b>?</p>
                """)
    }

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
