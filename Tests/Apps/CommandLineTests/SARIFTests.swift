import Foundation
import TestSupport
import Testing

extension CommandLineTests {
    /// SARIF 2.1.0, sections 3.4.3 and 3.14.27.
    @Suite("SARIF logs give locations as editors expect them")
    struct SARIFTests {
        @Test("A path is a URI, columns count UTF-16 code units, and closing punctuation is not doubled")
        func places() throws {
            let shardlab = try Shardlab()
            let family = "\u{1F468}\u{200D}\u{1F469}\u{200D}\u{1F467}"
            let lab = Shardlab.lab.replacing("title: The Shop", with: "title: The Shop\ntags: [a]\nx\(family): y")
            try shardlab.write(lab, to: "my lab \u{E9}.md")
            let run = try shardlab("lint", "--sarif", "my lab \u{E9}.md")
            let log = try #require(try JSONSerialization.jsonObject(with: Data(run.output.utf8)) as? [String: Any])
            let first = try #require((log["runs"] as? [[String: Any]])?.first)
            #expect(first["columnKind"] as? String == "utf16CodeUnits")
            let results = try #require(first["results"] as? [[String: Any]])
            #expect(!results.isEmpty)
            for result in results {
                let text = try #require((result["message"] as? [String: Any])?["text"] as? String)
                #expect(text.hasSuffix(".") && !text.contains(".."), "\(text)")
            }
            #expect(run.output.contains("\"uri\" : \"my%20lab%20%C3%A9.md\""))
        }
    }
}
