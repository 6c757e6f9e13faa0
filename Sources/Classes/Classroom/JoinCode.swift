import Foundation

/// The code with which learners join a class or start an exam, such as K7M-4QD. Case, width and separators do not matter.
package struct JoinCode: Sendable, Hashable, Codable, CustomStringConvertible {
    /// The stored form: upper case, without separators.
    package let characters: String

    /// Without 0, 1, I, L and O, which are easy to confuse.
    private static let alphabet = "23456789ABCDEFGHJKMNPQRSTUVWXYZ"
    private static let length = 6

    package init(_ text: String) {
        characters = text.precomposedStringWithCompatibilityMapping.uppercased().filter { $0.isLetter || $0.isNumber }
    }

    package static func random() -> JoinCode {
        JoinCode(String((0..<length).compactMap { _ in alphabet.randomElement() }))
    }

    package var description: String { "\(characters.prefix(Self.length / 2))-\(characters.dropFirst(Self.length / 2))" }
}
