import ShellSyntax
import SimKernel

/// Draws random inputs, with a bias towards boundary values.
struct FuzzInput {
    var generator: Generator

    init(seed: UInt64) { generator = Generator(seed: seed) }

    mutating func one<Element>(of elements: [Element]) -> Element {
        elements[Int(generator.below(UInt64(elements.count)))]
    }

    mutating func chance(_ percent: UInt64) -> Bool { generator.below(100) < percent }

    mutating func count(to limit: UInt64) -> Int { Int(generator.below(limit + 1)) }

    /// Text with some changes: parts deleted, repeated, moved, or replaced by a word.
    mutating func mutated(_ text: String, words: [String]) -> String {
        var bytes = Array(text.utf8)
        for _ in 0...count(to: 4) where !bytes.isEmpty {
            let start = count(to: UInt64(bytes.count - 1))
            let range = start..<min(bytes.count, start + 1 + count(to: 40))
            switch generator.below(6) {
            case 0: bytes.removeSubrange(range)
            case 1: bytes.insert(contentsOf: bytes[range], at: start)
            case 2: for _ in 0..<count(to: 12) { bytes.insert(contentsOf: bytes[range], at: start) }
            case 3: bytes.replaceSubrange(range, with: one(of: words).utf8)
            case 4: bytes.insert(contentsOf: one(of: words).utf8, at: start)
            default: bytes[start] = UInt8(truncatingIfNeeded: generator.next())
            }
        }
        return String(decoding: bytes, as: UTF8.self)
    }
}
