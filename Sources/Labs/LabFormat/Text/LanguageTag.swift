/// A language tag of BCP 47 (RFC 5646), such as `de`, `pt-BR` or `zh-Hant-TW`.
///
/// The language must have two or three letters. The RFC allows more, but in a lab that is a name like "German".
package enum LanguageTag {
    /// What `normalized` accepts, as a regular expression.
    package static let pattern =
        "^[A-Za-z]{2,3}(-[A-Za-z]{3}){0,3}(-[A-Za-z]{4})?(-([A-Za-z]{2}|[0-9]{3}))?"
        + "(-([A-Za-z0-9]{5,8}|[0-9][A-Za-z0-9]{3}))*(-[0-9A-WYZa-wyz](-[A-Za-z0-9]{2,8})+)*"
        + "(-[xX](-[A-Za-z0-9]{1,8})+)?$"

    private typealias Subtag = ArraySlice<UInt8>

    /// The tag in its usual case, `pt-BR` for `PT-br`; nil if it is not well-formed.
    static func normalized(_ text: String) -> String? {
        guard text.utf8.allSatisfy({ $0 < 0x80 }) else { return nil }
        let bytes = Array(text.lowercased().utf8)
        var rest = ArraySlice(bytes.split(separator: UInt8(ascii: "-"), omittingEmptySubsequences: false))
        guard rest.allSatisfy({ (1...8).contains($0.count) && $0.allSatisfy(Byte.isAlphanumeric) }) else {
            return nil
        }
        func take(atMost limit: Int = .max, _ matches: (Subtag) -> Bool) -> [String] {
            let taken = rest.prefix(limit).prefix(while: matches)
            rest = rest.dropFirst(taken.count)
            return taken.map { String(decoding: $0, as: UTF8.self) }
        }
        var subtags = take(atMost: 1) { isWord($0, 2) || isWord($0, 3) }
        guard !subtags.isEmpty else { return nil }
        subtags += take(atMost: 3) { isWord($0, 3) }
        subtags += take(atMost: 1) { isWord($0, 4) }.map { $0.prefix(1).uppercased() + $0.dropFirst() }
        subtags += take(atMost: 1, isRegion).map { $0.uppercased() }
        subtags += take { $0.count >= 5 || ($0.count == 4 && $0.prefix(1).allSatisfy(Byte.isDigit)) }
        while let singleton = take(atMost: 1, { $0.count == 1 }).first {
            let values = take { singleton == "x" || $0.count >= 2 }
            guard !values.isEmpty else { return nil }
            subtags += [singleton] + values
        }
        return rest.isEmpty ? subtags.joined(separator: "-") : nil
    }

    /// The tag that was probably meant by a language's name, or by a locale such as `de_DE.UTF-8`.
    static func suggestion(for text: String) -> String? {
        let name = text.lowercased()
        if let known = names.first(where: { $0.value.contains(name) }) { return known.key }
        let locale = text.prefix { $0 != "." && $0 != "@" }
        return normalized(String(locale.map { $0 == "_" || $0 == " " ? "-" : $0 }))
    }

    private static let names: [String: [String]] = [
        "ar": ["arabic", "العربية"], "cs": ["czech", "čeština"], "da": ["danish", "dansk"],
        "de": ["german", "deutsch"], "el": ["greek", "ελληνικά"], "en": ["english"], "es": ["spanish", "español"],
        "fi": ["finnish", "suomi"], "fr": ["french", "français"], "he": ["hebrew", "עברית"], "hi": ["hindi"],
        "hu": ["hungarian", "magyar"], "id": ["indonesian"], "it": ["italian", "italiano"],
        "ja": ["japanese", "日本語"], "ko": ["korean", "한국어"], "nb": ["norwegian", "norsk"],
        "nl": ["dutch", "nederlands"], "pl": ["polish", "polski"], "pt": ["portuguese", "português"],
        "ro": ["romanian", "română"], "ru": ["russian", "русский"], "sv": ["swedish", "svenska"],
        "tr": ["turkish", "türkçe"], "uk": ["ukrainian", "українська"], "vi": ["vietnamese"],
        "zh": ["chinese", "中文"],
    ]

    private static func isRegion(_ subtag: Subtag) -> Bool {
        isWord(subtag, 2) || (subtag.count == 3 && subtag.allSatisfy(Byte.isDigit))
    }

    private static func isWord(_ subtag: Subtag, _ length: Int) -> Bool {
        subtag.count == length && subtag.allSatisfy(Byte.isLetter)
    }
}
