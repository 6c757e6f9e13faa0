package import LabViews

extension Markup {
    private static let rightToLeftLanguages: Set<Substring> = [
        "ar", "ckb", "dv", "fa", "he", "ps", "sd", "syr", "ug", "ur", "yi",
    ]
    private static let rightToLeftScripts: Set<Substring> = ["adlm", "arab", "hebr", "nkoo", "rohg", "syrc", "thaa"]

    /// The attributes for an element whose text is in the language of a BCP 47 tag, with a leading space.
    package static func language(_ tag: String?) -> Markup {
        guard let tag else { return "" }
        let parts = tag.lowercased().split(separator: "-")
        let script = parts.dropFirst().first.flatMap { $0.count == 4 ? $0 : nil }
        let isRightToLeft = script.map(rightToLeftScripts.contains) ?? rightToLeftLanguages.contains(parts.first ?? "")
        return " lang=\"\(tag)\"\(if: isRightToLeft, " dir=\"rtl\"")"
    }

    /// Inline content, marked with its language if that is known.
    package func marked(language tag: String?) -> Markup {
        tag == nil || isEmpty ? self : "<span\(Self.language(tag))>\(self)</span>"
    }
}
