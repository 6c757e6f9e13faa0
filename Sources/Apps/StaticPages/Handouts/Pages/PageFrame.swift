import Foundation
import Hashing
import LabEngine
import LabFormat
import LabMarkup
import LabViews
import PageAssets

/// The shared frame of a handout's pages: styles, a security policy and navigation.
struct PageFrame {
    private let addresses: Addresses

    private var handout: Handout { addresses.handout }

    init(_ addresses: Addresses) {
        self.addresses = addresses
    }

    /// Identifies the pages that an export may replace or remove.
    static func mark(ofPage name: String) -> String { generator(name).source }

    /// Ends the title of each page of an answer key.
    static let answersSuffix = " (with answers)"

    private static func generator(_ name: String) -> Markup {
        "<meta name=\"generator\" content=\"shardlab export: \(name)\">"
    }

    func page(of part: Addresses.Part, _ content: Markup) -> Handout.Page {
        let isFirst = part == addresses.parts.first
        return document(
            addresses.file(of: part), title: isFirst ? handout.title : "\(title(of: part)) - \(handout.title)",
            """
            \(bar("<a href=\"\(Handout.printPage)\">Print version</a>"))
            <main id="content">\(content)</main>
            \(neighbours(of: part))
            """)
    }

    func printPage(_ parts: [Markup]) -> Handout.Page {
        document(
            Handout.printPage, title: handout.title,
            """
            \(bar("<span>Print this page, or save it as PDF.</span>"))
            <main id="content">\(Markup.lines(parts))</main>
            """)
    }

    private func title(of part: Addresses.Part) -> String {
        switch part {
        case .cover: "Contents"
        case .lab(let index): handout.labs[index].title
        case .appendix: AppendixPart.title
        }
    }

    private func bar(_ end: Markup) -> Markup {
        """
        <a class="skip" href="#content">Skip to content</a>
        <nav class="bar" aria-label="Handout">
          <a class="home" href="\(Handout.firstPage)">\(handout.title)</a>
          \(end)
        </nav>
        """
    }

    private func neighbours(of part: Addresses.Part) -> Markup? {
        guard addresses.parts.count > 1, let index = addresses.parts.firstIndex(of: part) else { return nil }
        func link(_ index: Int, _ relation: String, _ word: String) -> Markup? {
            guard addresses.parts.indices.contains(index) else { return nil }
            let other = addresses.parts[index]
            return """
                <a rel="\(relation)" href="\(addresses.link(to: other))"><small>\(word)</small> \(title(of: other))</a>
                """
        }
        return """
            <nav class="pager" aria-label="Pages">
              \(link(index - 1, "prev", "Previous"))\(link(index + 1, "next", "Next"))
            </nav>
            """
    }

    /// The styles are inline, so a page also works on its own, and the policy allows exactly these.
    private func document(_ name: String, title: String, _ body: Markup) -> Handout.Page {
        let running = addresses.parts.dropFirst().map { (id: addresses.id(of: $0), title: runningTitle(of: $0)) }
        let edition = [handout.learner, handout.showsAnswers ? "With answers" : nil].compactMap(\.self)
        let style = HandoutStyle.sheet(
            footer: ([handout.title] + edition).joined(separator: " \u{B7} "), headers: running)
        let hash = Data(HashFunction.sha256.hash(style.utf8).bytes).base64EncodedString()
        let policy =
            "default-src 'none'; img-src data:; style-src 'sha256-\(hash)'; base-uri 'none'; form-action 'none'"
        let head: Markup = """
            <html lang="en">
            <head>
              <meta charset="utf-8">
              \(Self.generator(name))
              <meta http-equiv="Content-Security-Policy" content="\(policy)">
              <meta name="viewport" content="width=device-width, initial-scale=1">
              <title>\(title)\(if: handout.showsAnswers, .text(Self.answersSuffix))</title>
              <link rel="icon" href="\(HandoutStyle.icon)">
            """
        let html =
            "<!DOCTYPE html>\n\(head.source)\n<style>\(style)</style></head>\n<body>\(body.source)</body></html>\n"
        return Handout.Page(name: name, html: html)
    }

    private func runningTitle(of part: Addresses.Part) -> String {
        guard case .lab(let index) = part else { return title(of: part) }
        return "Lab \(index + 1) \u{B7} \(title(of: part))"
    }
}

/// The style sheet of a handout.
enum HandoutStyle {
    /// An inline icon. Without one, browsers request /favicon.ico.
    static let icon = "data:image/svg+xml;base64," + Data(text(of: "icon.svg").utf8).base64EncodedString()

    private static func text(of name: String) -> String { PageFile(named: name)?.text ?? "" }

    /// Browsers cannot repeat a text of the document in the margins of printed pages, so each part gets a named page.
    ///
    /// - Parameter headers: The running titles, with the ids of their parts.
    static func sheet(footer: String, headers: [(id: String, title: String)]) -> String {
        let rules = headers.map { id, title in
            "#\(id) { page: \(id) } @page \(id) { @top-right { content: \(string(title)) } }\n"
        }
        return text(of: "handout.css") + "@page { @bottom-left { content: \(string(footer)) } }\n" + rules.joined()
    }

    /// Everything but ASCII letters and digits is escaped, so that no text can end the string or the element.
    private static func string(_ text: String) -> String {
        let escaped = TerminalText.cleanLine(text).unicodeScalars.map { scalar -> String in
            let isPlain = scalar.isASCII && (scalar.properties.isAlphabetic || ("0"..."9").contains(scalar))
            return isPlain ? String(scalar) : "\\\(String(scalar.value, radix: 16)) "
        }
        return "\"\(escaped.joined())\""
    }
}
