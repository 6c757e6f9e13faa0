import Foundation
import TestSupport
import Testing

/// Generated texts give the same tree here as in cmark-gfm, the parser of GitHub.
///
/// SHARDLAB_TEXTS sets the number of texts of each kind, and prints those that differ.
@Suite(.requires("cmark-gfm"))
struct GitHubComparisonTests {
    private static let requested = ProcessInfo.processInfo.environment["SHARDLAB_TEXTS"].flatMap { Int($0) }
    private static let seeds = 1...(requested ?? 150)

    @Test func wellFormedTextsAgree() throws {
        let texts = Self.seeds.map { seed in
            var generator = MarkdownGenerator(seed: seed)
            return generator.document()
        }
        #expect(try Self.differences(in: texts).first == nil)
    }

    /// Docs/format/Text.md lists the known differences.
    @Test func nearlyAllRandomSyntaxAgrees() throws {
        let texts = Self.seeds.map { seed in
            var generator = MarkdownGenerator(seed: seed)
            return generator.noise()
        }
        #expect(try Self.differences(in: texts).count <= texts.count / 20)
    }

    private static func differences(in texts: [String]) throws -> [String] {
        let differences = zip(texts, try github(texts)).compactMap { text, html -> String? in
            let (ours, theirs) = (comparable(ProseHTML.of(text)), comparable(withoutDecoration(html)))
            return ours == theirs ? nil : "\(text.debugDescription)\n  here: \(ours)\n  there: \(theirs)"
        }
        if requested != nil {
            print((differences + ["\(differences.count) of \(texts.count) differ"]).joined(separator: "\n"))
        }
        return differences
    }

    /// Definitions apply to a whole input, so each text is a file of its own.
    private static func github(_ texts: [String]) throws -> [String] {
        let folder = try temporaryFolder()
        for (index, text) in texts.enumerated() { try folder.write(text, to: "\(index).md") }
        let options = "--unsafe -e table -e strikethrough -e autolink -e tasklist -e footnotes"
        try TestProcess.output(
            of: ["sh", "-ec", "for f in *.md; do cmark-gfm \(options) $f > $f.html; done"], in: folder)
        return try texts.indices.map { try folder.read("\($0).md.html") }
    }

    private static let replacements: [(pattern: NSRegularExpression?, template: String)] = [
        (#"<a href=".fnref[^>]*>↩(<sup[^>]*>\d+</sup>)?</a>"#, ""), (#"<sup class[^>]*><a[^>]*>(\d+)</a>"#, "<sup>$1"),
        (#"<section[^>]*>\s*<ol>"#, "<notes>"), (#"</ol>\s*</section>"#, "</notes>"), (#"<li id[^>]*>"#, "<li>"),
        (#"<input type="checkbox" checked[^>]*>\s*(<p>)?"#, "$1☑"), (#"<input[^>]*>\s*(<p>)?"#, "$1☐"),
        (#"</?t(head|body)>| align="left"| title="t"| class="language[^"]*"|<!--.*?-->"#, ""), (" />", ">"),
    ].map { (try? NSRegularExpression(pattern: $0.0), $0.1) }

    private static func withoutDecoration(_ html: String) -> String {
        let plain = replacements.reduce(html) { html, replacement in
            replacement.pattern?.stringByReplacingMatches(
                in: html, range: NSRange(location: 0, length: html.utf16.count), withTemplate: replacement.template)
                ?? html
        }
        return plain.removingPercentEncoding ?? plain
    }

    /// Without the spaces beside blocks, where HTML ignores them.
    private static func comparable(_ html: String) -> String {
        var result: [UInt8] = []
        let bytes = Array(html.utf8)
        let blockTags = ["p>", "li", "ul", "ol", "t", "block", "h", "pre", "br", "notes"].map { Array($0.utf8) }
        func isBlockTag(at start: Int) -> Bool {
            let name = bytes[(start + 1)...].drop { $0 == UInt8(ascii: "/") }
            return bytes[start] == UInt8(ascii: "<") && blockTags.contains(where: name.starts)
        }
        var (isAtEdge, isInBlockTag, hasSpace) = (true, false, false)
        for (index, byte) in bytes.enumerated() {
            guard byte > UInt8(ascii: " ") else {
                hasSpace = true
                continue
            }
            let startsBlockTag = byte == UInt8(ascii: "<") && isBlockTag(at: index)
            if hasSpace, !isAtEdge, !startsBlockTag { result.append(UInt8(ascii: " ")) }
            result.append(byte)
            isAtEdge = isInBlockTag && byte == UInt8(ascii: ">")
            (isInBlockTag, hasSpace) = ((isInBlockTag || startsBlockTag) && !isAtEdge, false)
        }
        return String(decoding: result, as: UTF8.self)
    }
}
