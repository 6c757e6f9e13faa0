import Foundation
import Storage

/// Splits names into lower-case words, in the spellings by which they are compared.
enum NameWords {
    /// The words with their accents, apostrophes and hyphens kept.
    static func exact(_ name: String) -> [String] {
        words(in: identifier(name)) { scalar in scalar == "-" || scalar == "'" ? String(scalar) : nil }
    }

    /// The words as typed without special letters: "Jürgen O’Groß-Holm" gives jurgen, ogross, holm.
    static func plain(_ name: String) -> [String] {
        guard !isASCII(name) else { return words(in: name.lowercased()) { apostrophes.contains($0) ? "" : nil } }
        // Remove apostrophes first: decomposing would turn an acute accent that is used as one into a space.
        let scalars = LearnerName.key(name).unicodeScalars.filter { !apostrophes.contains($0) }
        return words(in: String(scalars).decomposedStringWithCompatibilityMapping.lowercased()) { scalar in
            accents.contains(scalar.value) ? "" : plainLetters[scalar]
        }
    }

    /// The plain words, and also those of the German and Nordic transcription, such as juergen, if they differ.
    static func spellings(_ name: String) -> [[String]] {
        guard !isASCII(name) else { return [plain(name)] }
        let key = LearnerName.key(name)
        let transcribed = key.unicodeScalars.map { transcriptions[$0] ?? String($0) }.joined()
        return transcribed == key ? [plain(name)] : [plain(name), plain(transcribed)]
    }

    /// A login, an e-mail address or an ID, without case and invisible characters.
    static func identifier(_ text: String) -> String { isASCII(text) ? text.lowercased() : LearnerName.key(text) }

    /// Whether names in this word's script are written without spaces, as Chinese, Japanese and Korean ones are.
    static func isUnspaced(_ word: String) -> Bool {
        guard let value = word.unicodeScalars.first?.value else { return false }
        return value >= 0x2E80 || (0x1100...0x11FF).contains(value)
    }

    private static let apostrophes: Set<Unicode.Scalar> = ["'", "’", "‘", "`", "´", "ʼ", "ʻ", "ʹ", "′", "＇"]
    /// The combining marks of Latin, Greek and Cyrillic. Those of other scripts are vowels or change the consonant.
    private static let accents: ClosedRange<UInt32> = 0x300...0x36F
    /// Letters that Unicode does not decompose.
    private static let plainLetters: [Unicode.Scalar: String] = [
        "ß": "ss", "ø": "o", "æ": "ae", "œ": "oe", "ı": "i", "ł": "l", "đ": "d", "ð": "d", "þ": "th", "ħ": "h",
        "ς": "σ",
    ]
    private static let transcriptions: [Unicode.Scalar: String] = [
        "ä": "ae", "ö": "oe", "ü": "ue", "ø": "oe", "å": "aa",
    ]

    private static func isASCII(_ text: String) -> Bool { text.utf8.count == text.utf16.count }

    /// `replacing` is called for everything except ASCII letters and digits. Where it returns nil, letters and digits
    /// are kept, and anything else ends the word.
    private static func words(in text: String, replacing: (Unicode.Scalar) -> String?) -> [String] {
        var words: [String] = []
        var word = ""
        for scalar in text.unicodeScalars {
            let value = scalar.value
            if value >= 0x61 && value <= 0x7A || value >= 0x30 && value <= 0x39 {
                word.unicodeScalars.append(scalar)
            } else if let replacement = replacing(scalar) {
                word += replacement
            } else if value > 0x7F, isPartOfWord(scalar.properties) {
                word.unicodeScalars.append(scalar)
            } else if !word.isEmpty {
                words.append(word)
                word = ""
            }
        }
        return word.isEmpty ? words : words + [word]
    }

    private static func isPartOfWord(_ properties: Unicode.Scalar.Properties) -> Bool {
        properties.isAlphabetic || properties.isGraphemeExtend || properties.numericType != nil
    }
}
