import LabFormat
import LabViews

extension ProseMarkup {
    func markup(_ texts: [ProseText]) -> Markup { "\(texts.map(element))" }

    private func element(_ text: ProseText) -> Markup {
        switch text {
        case .text(let literal): keepingUnits(literal)
        case .code(let literal): names.name(literal[...]) ?? "<code>\(Markup.command(literal))</code>"
        case .softBreak: " "
        case .lineBreak: "<br>"
        case .emphasis(let inner): "<em>\(markup(inner))</em>"
        case .strong(let inner): "<strong>\(markup(inner))</strong>"
        case .strikethrough(let inner): "<del>\(markup(inner))</del>"
        case .keyboard(let inner): "<kbd>\(markup(inner))</kbd>"
        case .checkbox(let isChecked): checkbox(isChecked)
        case .footnote(let number): reference(toFootnote: number)
        case .link(let inner, let destination): link(inner, to: LinkTarget(destination, in: file))
        case .image(let inner, let destination, let width): picture(inner, destination: destination, width: width)
        }
    }

    private static let units: Set<Substring> = ["%", "ms", "s", "min", "h", "kB", "KB", "MB", "GB", "TB", "MiB", "GiB"]

    /// Keeps a number and its unit on one line.
    private func keepingUnits(_ text: String) -> Markup {
        let isDigit = { (byte: UInt8) in (UInt8(ascii: "0")...UInt8(ascii: "9")).contains(byte) }
        guard text.utf8.contains(where: isDigit) else { return names.markup(text) }
        var (markup, start): (Markup, String.Index) = ("", text.startIndex)
        let words = text.utf8.split(separator: UInt8(ascii: " "))
        for (number, next) in zip(words, words.dropFirst()) where number.last.map(isDigit) == true {
            guard number.startIndex >= start, Self.units.contains(Substring(next).prefix { !".,;:?)".contains($0) })
            else { continue }
            let before = String(Substring(text.utf8[start..<number.startIndex]))
            let amount = String(Substring(text.utf8[number.startIndex..<next.endIndex]))
            markup += "\(names.markup(before))<span class=\"amount\">\(amount)</span>"
            start = next.endIndex
        }
        return "\(markup)\(names.markup(String(Substring(text.utf8[start...]))))"
    }

    /// Not a form control: nobody can tick it.
    private func checkbox(_ isChecked: Bool) -> Markup {
        """
        <span class="checkbox\(if: isChecked, " checked")" role="img"\(english)
          aria-label="\(isChecked ? "Done" : "Not done")"></span>
        """
    }

    private func reference(toFootnote number: Int) -> Markup {
        ids.lookups.append(.footnoteOrImage)
        guard allowsLinks else { return "<sup\(footnoteIDs[number].map(referenceID))>\(number)</sup>" }
        guard let id = footnoteIDs[number] else { return "<sup>\(number)</sup>" }
        return """
            <sup\(referenceID(id))><a class="footnote-ref" href="#\(id)" role="doc-noteref"\(english)
              aria-label="Footnote \(number)">\(number)</a></sup>
            """
    }

    private func referenceID(_ footnoteID: String) -> Markup { " id=\"\(ids.unique("\(footnoteID)-ref"))\"" }

    private func link(_ inner: [ProseText], to target: LinkTarget) -> Markup {
        if target == .terminal { return "" }
        if hasSpotlight, case .scene(let parts) = target, let first = parts.first {
            let style: String = names.className(of: first).map { "term " + $0 } ?? "term"
            return "<span class=\"\(style)\" data-spotlight=\"\(parts.joined(separator: " "))\">\(markup(inner))</span>"
        }
        guard allowsLinks, let attributes = attributes(of: target, text: inner.plainText) else { return markup(inner) }
        var prose = self
        prose.allowsLinks = false
        return "<a \(attributes)>\(prose.markup(inner))</a>"
    }

    private func attributes(of target: LinkTarget, text: String) -> Markup? {
        // On paper, the URL is printed after a link unless it is bare.
        func external(_ url: String) -> Markup {
            let isBare = ["", "http://", "https://", "mailto:"].contains { $0 + text == url }
            return "href=\"\(url)\"\(class: isBare ? "bare" : "")"
        }
        switch target {
        case .web(let url): return "\(external(url)) rel=\"noreferrer\" target=\"_blank\""
        case .mail(let url): return external(url)
        case .lab, .enhancements, .course:
            let url = address(target)
            ids.lookups.append(.link(target, text: text, address: url))
            guard let url else { return nil }
            didLink(target, text)
            return "href=\"\(url)\""
        case .scene, .terminal, .unsupported: return nil
        }
    }
}
