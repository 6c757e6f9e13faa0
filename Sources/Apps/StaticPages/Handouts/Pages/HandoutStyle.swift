import Foundation
import LabMarkup
import LabViews

/// The style sheet of a handout.
enum HandoutStyle {
    /// An inline icon. Without one, browsers request /favicon.ico.
    static let icon = "data:image/svg+xml;base64," + Data(text(of: "icon.svg").utf8).base64EncodedString()

    private static func text(of name: String) -> String { PageFile.all[name]?.text ?? "" }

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
