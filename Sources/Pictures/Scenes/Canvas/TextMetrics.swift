/// Text widths in DejaVu Sans, the widest font that the page falls back to. What fits in it fits in the others.
extension TextStyle {
    /// The widths of the printable ASCII characters, in hundredths of the font size.
    private static let regular: [UInt8] = [
        32, 41, 46, 84, 64, 96, 78, 28, 40, 40, 50, 84, 32, 37, 32, 34, 64, 64, 64, 64, 64, 64, 64, 64, 64, 64, 34, 34,
        84, 84, 84, 54, 100, 69, 69, 70, 78, 64, 58, 78, 76, 30, 30, 66, 56, 87, 75, 79, 61, 79, 70, 64, 62, 74, 69, 99,
        69, 62, 69, 40, 34, 40, 84, 50, 50, 62, 64, 55, 64, 62, 36, 64, 64, 28, 28, 58, 28, 98, 64, 62, 64, 64, 42, 53,
        40, 64, 60, 82, 60, 60, 53, 64, 34, 64, 84,
    ]
    private static let heavy: [UInt8] = [
        35, 46, 53, 84, 70, 101, 88, 31, 46, 46, 53, 84, 38, 42, 38, 37, 70, 70, 70, 70, 70, 70, 70, 70, 70, 70, 40, 40,
        84, 84, 84, 59, 100, 78, 77, 74, 84, 69, 69, 83, 84, 38, 38, 78, 64, 100, 84, 86, 74, 86, 78, 73, 69, 82, 78,
        111, 78, 73, 73, 46, 37, 46, 84, 50, 50, 68, 72, 60, 72, 68, 44, 72, 72, 35, 35, 67, 35, 105, 72, 69, 72, 72,
        50, 60, 48, 72, 66, 93, 65, 66, 59, 72, 37, 72, 84,
    ]

    /// The height of a line's box.
    package var height: Double { size * 1.18 }

    package func width(of text: String) -> Double { text.unicodeScalars.reduce(0) { $0 + width(of: $1) } }

    private func width(of scalar: Unicode.Scalar) -> Double {
        let widths = self == .body || self == .small ? Self.regular : Self.heavy
        return switch scalar.value {
        case 32...126: size * Double(widths[Int(scalar.value) - 32]) / 100
        case 0xB7: size * 0.4
        case 0xA0...0x52F: size * 0.85
        case ..<0x1_0000: size * 1.05
        default: size * 1.3
        }
    }

    /// Replaces the middle of a long text with an ellipsis, because names often differ only at their end.
    package func fitting(_ text: String, in limit: Double) -> String {
        guard width(of: text) > limit else { return text }
        var room = limit - width(of: "\u{2026}")
        func take(_ characters: some Sequence<Character>, upTo share: Double) -> [Character] {
            let floor = room * (1 - share)
            var taken: [Character] = []
            for character in characters {
                let needed = character.unicodeScalars.reduce(0) { $0 + width(of: $1) }
                guard room - needed >= floor else { break }
                room -= needed
                taken.append(character)
            }
            return taken
        }
        guard room > 0 else { return "" }
        let tail = text.contains(" ") ? [] : take(text.reversed(), upTo: 0.4)
        return String(take(text, upTo: 1) + ["\u{2026}"] + tail.reversed())
    }

    /// Breaks a text at spaces. The last line holds the rest, and may be too long.
    package func wrapping(_ text: String, in limit: Double, maxLines: Int) -> [String] {
        var lines: [String] = []
        for word in text.split(separator: " ") {
            if let last = lines.last, lines.count == maxLines || width(of: "\(last) \(word)") <= limit {
                lines[lines.count - 1] += " \(word)"
            } else {
                lines.append(String(word))
            }
        }
        return lines
    }
}
