import Testing

@testable import LabFormat

@Suite("Declared keys")
struct KeyTests {
    private static let keySets: [KeySet] = ([.lab, .course, .enhancements] + KeySet.blocks.map(\.keys)).flatMap(nested)

    private static func nested(_ keys: KeySet) -> [KeySet] {
        [keys] + keys.keys.compactMap(\.kind.keySet).flatMap(nested)
    }

    /// The keys in a cell such as "`atLeast` or `atMost`" or "`predict: true`".
    private static func keys(in cell: Substring) -> [String] {
        cell.split(separator: "`", omittingEmptySubsequences: false).enumerated().filter { $0.offset % 2 == 1 }
            .map { String($0.element.prefix { $0 != ":" }) }
    }

    /// A table headed "key" lists all keys of one mapping, and its column "required" is true.
    @Test(arguments: Specification.manualPages)
    func tablesAgreeWithTheDeclarations(_ page: String) throws {
        let lines = try Specification(page).lines
        for (index, head) in lines.enumerated() where head.hasPrefix("| key |") {
            let rows = lines[(index + 2)...].prefix { $0.hasPrefix("|") }.map { $0.split(separator: "|") }
            let listed = Set(rows.flatMap { Self.keys(in: $0[0]) })
            let differences = Self.keySets.map { (keys: $0, names: listed.symmetricDifference($0.keys.map(\.name))) }
            let nearest = try #require(differences.min { $0.names.count < $1.names.count })
            #expect(nearest.names == [], "\(page):\(index + 1)")
            guard head.contains("| required |") else { continue }
            let required = nearest.keys.keys.filter { $0.remedyIfMissing != nil }.map(\.name) + nearest.keys.exactlyOne
            let marked = rows.filter { $0[1] == " yes " }.flatMap { Self.keys(in: $0[0]) }
            #expect(Set(marked) == Set(required), "\(page):\(index + 1)")
        }
    }

    @Test(arguments: [
        ("de", "de"), ("PT-br", "pt-BR"), ("zh-hant-tw", "zh-Hant-TW"), ("es-419", "es-419"),
        ("de-ch-1996", "de-CH-1996"), ("en-U-CA-gregory-x-a", "en-u-ca-gregory-x-a"),
    ])
    func languageTagsGetTheirUsualCase(written: String, tag: String) {
        let bytes = Array("---\ntitle: A\nlanguage: \(written)\n---\n\n## a.b\n\nText.\n".utf8)
        #expect(parseLab(bytes: bytes, path: "a.md").lab?.language == tag)
        #expect(parseCourse(bytes: bytes, path: "a.md").course?.language == tag)
        #expect(parseEnhancements(bytes: bytes, path: "a.md").file?.language == tag)
    }

    @Test(arguments: [
        ("German", "de"), ("Français", "fr"), ("de_DE", "de-DE"), ("pt_br.UTF-8", "pt-BR"), ("Klingon", nil),
        ("de-", nil), ("de, en", nil),
    ])
    func invalidLanguageTagsGetASuggestion(written: String, tag: String?) {
        #expect(LanguageTag.normalized(written) == nil)
        #expect(LanguageTag.suggestion(for: written) == tag)
    }

    @Test(arguments: [("{a: b}: x", "a mapping"), ("[a]: {b: c}", "a list")])
    func namesTheTypeOfAnInvalidKey(entry: String, type: String) {
        let parsed = parseLab(bytes: Array("---\ntitle: A\n\(entry)\n---\n".utf8), path: "a.md")
        #expect(parsed.diagnostics.contains { $0.rendered.contains("A key must be a word, not \(type)") })
    }
}
