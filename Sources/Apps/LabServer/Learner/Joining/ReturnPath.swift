import LabViews

/// The page that a visitor wanted to open before they joined.
package struct ReturnPath: Sendable {
    let path: String

    package static let field = "next"
    private static let maxBytes = 2_000
    private static let starts = ["/labs/", "/courses/", "/join/", LabAddress.sandboxPath, KeysRoutes.path]

    /// Nil unless it is one of the learners' pages, so a link cannot send anybody to another site.
    init?(_ text: String?, below starts: [String] = Self.starts) {
        guard let text, text.utf8.count <= Self.maxBytes, starts.contains(where: text.hasPrefix),
            text.utf8.allSatisfy({ (0x21...0x7E).contains($0) && $0 != UInt8(ascii: "\\") }),
            !text.prefix(while: { $0 != "?" }).lowercased().replacing("%2e", with: ".").contains("..")
        else { return nil }
        path = text
    }

    init?(in fields: FormFields) { self.init(fields[Self.field]) }

    /// The id of the lab that it leads to.
    var lab: String? {
        let parts = path.prefix { $0 != "?" }.split(separator: "/")
        return parts.count >= 3 && parts[0] == "labs" ? "\(parts[1])/\(parts[2])" : nil
    }
}

extension ReturnPath? {
    var pathOrHome: String { self?.path ?? "/" }
    /// The query string to append to a link's path; empty for nil.
    var query: String { map { "?\(ReturnPath.field)=\(LabAddress.encoded($0.path))" } ?? "" }
    var hiddenField: Markup? { map { .hidden(ReturnPath.field, $0.path) } }
}
