import Foundation
import Testing

@testable import LabFormat

struct ImageFileTests {
    private typealias Sample = SampleImages

    /// The format and size, or lint's message.
    private static func outcome(_ bytes: [UInt8]) -> String {
        switch LabImage.check(bytes) {
        case .success(let image): "\(image.info.format.rawValue) \(image.info.width)x\(image.info.height)"
        case .failure(let problem): problem.words("a").message
        }
    }

    private static let utf16: [UInt8] =
        [0xFF, 0xFE] + String(decoding: Sample.svg(), as: UTF8.self).utf8.flatMap { [$0, 0] }
    private static let doctype = """
        \u{FEFF}<?xml version="1.0"?>\r\n<!-- a > b -->\r\n\
        <!DOCTYPE svg PUBLIC "-//W3C//DTD SVG 1.1//EN" "http://www.w3.org/Graphics/SVG/1.1/DTD/svg11.dtd">\r\n
        """

    @Test func readsFormatAndSize() {
        let cases: [([UInt8], String)] = [
            (Sample.png(), "png 640x480"),
            (Sample.png(exif: Sample.exif(orientation: 8)), "png 480x640"),
            (Sample.jpeg() + [1, 2, 3], "jpg 640x480"),
            (Sample.jpeg(frame: 0xC2, exif: Sample.exif(orientation: 3)), "jpg 640x480"),
            (Sample.jpeg(exif: Sample.exif(orientation: 6)), "jpg 480x640"),
            (Sample.jpeg(exif: Sample.exif(orientation: 5, isLittleEndian: true)), "jpg 480x640"),
            (Sample.svg(prolog: Self.doctype), "svg 40x20"),
            (Self.utf16, "svg 40x20"),
            (Sample.svg(size: "width='72pt' height='25.4mm' viewBox='0 0 1 1'"), "svg 96x96"),
            (Sample.svg(size: "width='100%' viewBox='-8,-8,300.4,1e2'"), "svg 300x100"),
            (Sample.svg(size: "height='50px' viewBox='0 0 40 20'"), "svg 100x50"),
        ]
        for (bytes, expected) in cases { #expect(Self.outcome(bytes) == expected) }
    }

    @Test func reportsTheProblem() {
        let nested = String(repeating: "<g>", count: 100) + String(repeating: "</g>", count: 100)
        let attributes = (0...200).map { "a\($0)=''" }.joined(separator: " ")
        let cases: [([UInt8], String)] = [
            ([], "is empty"),
            (Sample.svg("<text>?</text>").map { $0 == 0x3F ? 0xE4 : $0 }, "is not encoded as UTF-8"),
            (Array("RIFF0000WEBPVP8 ".utf8), "is a WebP image"),
            (Array("<!DOCTYPE html><html lang=en>".utf8), "is an HTML page"),
            (Array("id,name\n1,tea\n".utf8), "is not a supported image"),
            (Array("version https://git-lfs.github.com/spec/v1".utf8), "is a Git LFS pointer, not the image"),
            (Sample.jpeg(frame: 0xC9), "is a JPEG variant that browsers cannot show"),
            (Sample.png().filter { $0 != 0x0D }, "is damaged"),
            (Sample.png(width: 0), "is damaged"),
            (Sample.png(width: 5_001, height: 5_000), "is 5001 x 5000 pixels"),
            (Sample.png(width: 0xFFFF_FFFF, height: 0xFFFF_FFFF), "is 4294967295 x 4294967295 pixels"),
            (Sample.svg(size: "width='1e300' height='1'"), "is 1000000000 x 1 pixels"),
            (Sample.svg(size: "width='100%'"), "has no size"),
            (Array("<svg viewBox='0 0 1 1'/>".utf8), "has no namespace, so browsers do not show it"),
            (
                Sample.svg("&a;", prolog: "<!DOCTYPE svg [\n<!ENTITY a 'b'>]>"),
                "declares an entity on line 2, which is not supported"
            ),
            (Sample.svg("<text>&nbsp;</text>"), "has an unknown entity or a bare `&` on line 1"),
            (Sample.svg("<g>\n</a>"), "has an end tag that does not match on line 2"),
            (Sample.svg("<g x='1' x='2'/>"), "has a repeated attribute on line 1"),
            (Sample.svg("<g xmlns:a='b'/><a:g/>"), "has the undeclared namespace prefix `a` on line 1"),
            (Sample.svg(nested), "has more than 100 levels of nested elements"),
            (Sample.svg("<g \(attributes)/>"), "has more than 200 attributes in one element"),
        ]
        for (bytes, expected) in cases { #expect(Self.outcome(bytes) == "`a` \(expected)") }
    }

    @Test(arguments: [Sample.png(), Sample.jpeg(), Sample.svg("<g id='a'><![CDATA[b]]><!-- c --></g>")])
    func everyTruncationIsIncomplete(_ bytes: [UInt8]) {
        for length in 5..<bytes.count {
            #expect(Self.outcome(Array(bytes.prefix(length))) == "`a` is incomplete", "\(length) bytes")
        }
    }

    /// What is left between the root's tags, and the kinds of warnings.
    private static func cleaned(_ content: String, prolog: String = "") throws -> (String, [SVGRemoval.Kind]) {
        let image = try LabImage.check(Sample.svg(content, prolog: prolog)).get()
        let inner = image.bytes.drop { $0 != UInt8(ascii: ">") }.dropFirst().dropLast("</svg>".count)
        return (String(decoding: inner, as: UTF8.self), image.removals.map(\.kind))
    }

    @Test(arguments: [
        ##"<use xlink:href="#a" fill="url(#b)" xml:space="preserve"></use>"##,
        #"<image href="data:image/png;base64,AAAA"></image>"#,
        "<style>@font-face { src: url(data:font/woff2;base64,AAAA) } a { background-image: url( '#b') }</style>",
        #"<foreignObject><div xmlns="http://www.w3.org/1999/xhtml">a &#60; b<br></br></div></foreignObject>"#,
        #"<animate attributeName="opacity" values="0;1"></animate>"#,
    ])
    func keepsDrawingElements(_ content: String) throws {
        #expect(try Self.cleaned(content) == (content, []))
    }

    @Test func removesScriptsAndReferences() throws {
        let cases: [(String, String, SVGRemoval.Kind?)] = [
            ("<script>a()</script>", "", .script),
            ("<h:script xmlns:h='http://www.w3.org/1999/xhtml' src='a'/>", "", .script),
            ("<a href=' java&#115;cript:a()'/>", "<a></a>", .script),
            ("<g onLoad='a()'/>", "<g></g>", .eventAttribute),
            ("<image xlink:href='a.png'/>", "<image></image>", .externalReference),
            ("<use href='data:image/svg+xml,a'/>", "<use></use>", .externalReference),
            ("<img srcset='#a 1x, b.png 2x'/>", "<img></img>", .externalReference),
            ("<g fill='URL(//a)'/>", #"<g fill="removed(//a)"></g>"#, .externalReference),
            (#"<style>a{b:u\72 l(c)}</style>"#, "<style>a{b:removed(c)}</style>", .externalReference),
            ("<style>a{b:image-set('#c')}</style>", "<style>a{b:removed('#c')}</style>", .externalReference),
            ("<style>@im<!-- --><![CDATA[port]]> 'a'</style>", "<style>@removed 'a'</style>", .externalReference),
            ("<iframe src='a'><g/></iframe>", "", .element),
            ("<set attributeName='xlink:href' to='a'/>", "", .element),
            ("<text><![CDATA[<script>]]></text>", "<text>&#60;script&#62;</text>", nil),
            ("<g id='\" onload=\"a'/>", #"<g id="&#34; onload=&#34;a"></g>"#, nil),
            ("<a xlink:href='https://example.org'>b</a>", "<a>b</a>", nil),
            ("<metadata><b/></metadata><e:grid xmlns:e='f'/><g content='a'/>", "<g></g>", nil),
        ]
        for (content, left, kind) in cases { #expect(try Self.cleaned(content) == (left, kind.map { [$0] } ?? [])) }
        #expect(try Self.cleaned("", prolog: "<?xml-stylesheet href='a.css'?>") == ("", [.externalReference]))
    }

    @Test(arguments: [
        ("<style>@media (prefers-color-scheme: dark) {}</style>", true),
        ("<g style='color-scheme: light dark'/>", true),
        ("<g style='color-scheme: light'/><text>prefers-color-scheme</text>", false),
    ])
    func recognisesDarkStyles(_ content: String, _ expected: Bool) throws {
        #expect(try LabImage.check(Sample.svg(content)).get().info.hasDarkStyles == expected)
    }

    /// What is accepted must also pass a second time, unchanged and without warnings.
    @Test func mutatedFilesAreCheckedOrRefused() throws {
        let content = #"<style>a{b:u\72l(c)}<![CDATA[@import]]></style><use xlink:href='#a' onload='&#x41;'/><b/>"#
        let samples = [
            Sample.png(exif: Sample.exif(orientation: 6)), Sample.jpeg(), Sample.svg(content, prolog: Self.doctype),
            Self.utf16,
        ]
        let special: [UInt8] = Array("<>&;#\\\"'/:(![".utf8) + [0, 0x7F, 0xFF]
        var state: UInt64 = 26
        func random(_ bound: Int) -> Int {
            state = state &* 6_364_136_223_846_793_005 &+ 1
            return Int(state >> 33) % bound
        }
        for round in 0..<2_000 {
            var bytes = samples[round % samples.count]
            for _ in 0...random(3) {
                let (start, byte) = (random(bytes.count), special[random(special.count)])
                bytes.replaceSubrange(start..<min(start + random(3), bytes.count), with: [byte].prefix(random(2)))
            }
            guard case .success(let image) = LabImage.check(bytes) else { continue }
            let again = try LabImage.check(image.bytes).get()
            #expect(again.bytes == image.bytes && again.removals.isEmpty, "round \(round)")
        }
    }
}
