import Foundation
import SystemIO
import Testing

@testable import StaticPages

@Suite("The pages of a handout")
struct PageTests {
    @Test("Every link within the export has a target, and ids are unique", arguments: [false, true])
    func links(showsAnswers: Bool) throws {
        let pages = try SampleCourse().pages(showsAnswers: showsAnswers)
        #expect(pages.map(\.name) == ["index.html", "web-sizing.html", "web-end.html", "appendix.html", "print.html"])
        for page in pages {
            let ids = values(of: "id", in: pages[page.name])
            #expect(ids.count == Set(ids).count, "\(page.name)")
            for link in values(of: "href", in: pages[page.name]) where !link.hasPrefix("https://") {
                let parts = link.split(separator: "#", omittingEmptySubsequences: false).map(String.init)
                let target = pages[parts[0].isEmpty ? page.name : parts[0]]
                #expect(target.contains(parts.count > 1 ? " id=\"\(parts[1])\"" : "<main"), "\(page.name): \(link)")
            }
        }
    }

    @Test("Links lead to steps, headings and enhancements; one that leaves the export is text")
    func targets() throws {
        let pages = try SampleCourse().pages(showsAnswers: false)
        let expected = [
            ("web-sizing.html", #"<a href="web-end.html#lab-2-step-2">the last lab</a>, a shipped lab and"#),
            ("web-sizing.html", #"<a href="appendix.html#reading-2">more</a>"#),
            ("index.html", #"<a href="web-sizing.html#lab-1-step-1-heading-details">the details</a>"#),
            ("print.html", ##"<a href="#lab-1-step-1">the step</a>"##),
            ("appendix.html", "LINKED"), ("print.html", "<details open>"),
        ]
        for (page, text) in expected { #expect(pages[page].contains(text), "\(text)") }
        #expect(!pages["appendix.html"].contains("UNUSED"))
    }

    @Test("A page loads nothing, and a title stays text in the page and in its style sheet")
    func selfContained() throws {
        let pages = try SampleCourse(title: #"A"}</style><script>\"#).pages(showsAnswers: true)
        for page in pages {
            #expect(page.html.contains("content=\"default-src 'none'; img-src data:; style-src 'sha256-"))
            #expect(!page.html.contains("<script") && !page.html.contains(" style=") && !page.html.contains("<form"))
            #expect(page.html.contains(#"content: "A\22 \7d \3c \2f style\3e \3c script\3e \5c "#))
        }
        let sources = values(of: "src", in: pages["print.html"])
        #expect(sources.map { $0.prefix { $0 != "," } } == ["data:image/svg+xml;base64"])
    }

    @Test("Images over the total size limit are rejected")
    func imageLimit() throws {
        let handout = try SampleCourse().handout(showsAnswers: false)
        #expect(throws: PlainError.self) { try handout.pages(maxImageBytes: 100) }
    }

    private func values(of attribute: String, in html: String) -> [String] {
        html.components(separatedBy: " \(attribute)=\"").dropFirst().map { String($0.prefix { $0 != "\"" }) }
    }
}
