import Foundation
import LabEngine
import LabShell

/// Names of learners in one normal form, so that the same name typed in two ways is one learner.
package enum LearnerName {
    package static let maxLength = 100
    /// PostgreSQL indexes a name together with a course and a lab, in at most 2,704 bytes.
    package static let maxBytes = 1_000
    /// The length limits, as text for error messages.
    package static let limits: String = "1 to \(maxLength) characters (at most \(maxBytes) bytes)"

    /// Composed characters and single spaces; nil if nothing visible is left or the name is too long.
    ///
    /// Of the invisible characters only joiners and variation selectors stay: Persian, Indic and Japanese names use them.
    package static func normalized(_ text: String) -> String? {
        guard text.utf8.count <= maxBytes else { return nil }
        let name = cleaned(text) { $0.properties.isJoinControl || $0.properties.isVariationSelector }
        return cleaned(name).isEmpty || name.count > maxLength || name.utf8.count > maxBytes ? nil : name
    }

    /// The key by which names are compared. It ignores case and invisible characters.
    package static func key(_ text: String) -> String {
        // Rosters, submissions and the stores of earlier releases can have longer texts than a name with a number.
        let text: String = text.utf8.count > 2 * maxBytes ? text.abridged(maxBytes: 2 * maxBytes) : text
        let visible = cleaned(text)
        return (visible.isEmpty ? text : visible).lowercased()
    }

    /// Whether a name would be mistaken for the placeholder that unnamed work uses.
    package static func isReserved(_ name: String) -> Bool { key(name) == SessionIdentity.unnamed }

    /// Hangul fillers and the empty Braille pattern, which look like spaces.
    private static let blanks: Set<Unicode.Scalar> = ["\u{115F}", "\u{1160}", "\u{2800}", "\u{3164}", "\u{FFA0}"]

    private static func cleaned(_ text: String, keeping: (Unicode.Scalar) -> Bool = { _ in false }) -> String {
        let scalars = text.unicodeScalars.compactMap { scalar -> Unicode.Scalar? in
            let properties = scalar.properties
            if properties.isWhitespace || properties.generalCategory == .control || blanks.contains(scalar) {
                return " "
            }
            let isInvisible = properties.isDefaultIgnorableCodePoint || properties.generalCategory == .format
            return isInvisible && !keeping(scalar) ? nil : scalar
        }
        let words = scalars.split(separator: " ").map { String(String.UnicodeScalarView($0)) }
        return words.joined(separator: " ").precomposedStringWithCanonicalMapping
    }
}
