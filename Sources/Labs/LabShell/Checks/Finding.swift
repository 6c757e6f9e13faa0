/// A reason why an assertion is false.
package enum Finding: Sendable, Hashable {
    case comparison(Comparison)
    /// Anything else, such as "no data yet" or the first difference between two documents.
    case note(String)

    /// As plain text, for a reader who sees the assertion: `left 7.2 s, right 6 s (before 4.8 s)`.
    package var text: String {
        switch self {
        case .comparison(let comparison):
            "left \(comparison.left.text), right \(comparison.right.text)" + Self.suffix(comparison.constants)
        case .note(let text): text
        }
    }

    static func suffix(_ constants: [String]) -> String {
        constants.isEmpty ? "" : " (" + constants.joined(separator: ", ") + ")"
    }
}

/// The values on both sides of a false comparison.
package struct Comparison: Sendable, Hashable {
    package struct Operand: Sendable, Hashable {
        /// The rounded value with its unit: `7.2 s`.
        package let text: String
        package let isNumber: Bool

        package init(_ text: String, isNumber: Bool) {
            self.text = text
            self.isNumber = isNumber
        }
    }

    package let left: Operand
    package let right: Operand
    /// The check's other constants that the assertion uses, each with its value: `before 4.8 s`.
    package let constants: [String]

    package init(left: Operand, right: Operand, constants: [String] = []) {
        self.left = left
        self.right = right
        self.constants = constants
    }
}
