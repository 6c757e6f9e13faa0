import Foundation
import LabFormat
import Testing

/// Reading arbitrary bytes gives diagnostics and never traps.
struct HostileTextTests {
    private static let example: [UInt8] = {
        let specification = try? Specification(Specification.formatPage)
        return Array((specification?.examples.first?.text ?? "").utf8)
    }()

    private static func lint(_ bytes: [UInt8]) -> [Diagnostic] {
        let linter = Linter(vocabulary: .stub, index: .example)
        return linter.lab(bytes: bytes, path: "lab.md")
    }

    @Test func everyTruncationIsRead() {
        let firstCheck = Self.example.firstRange(of: Array("```check".utf8))?.lowerBound ?? 0
        #expect(firstCheck > 0)
        for length in stride(from: 0, to: Self.example.count, by: 7) {
            let found = Self.lint(Array(Self.example.prefix(length)))
            // A truncated lab is invalid as long as it has no check.
            if length < firstCheck { #expect(!found.isEmpty) }
            #expect(found == found.sorted())
        }
        #expect(Self.lint(Self.example).isEmpty)
    }

    /// Each example of the reference is cut short, and has bytes replaced, removed and repeated.
    @Test(arguments: Specification.pages)
    func mutatedExamplesAreRead(_ page: String) throws {
        let replacements = Array("\0\n\"$:\\`{}[]()<>|!#*-".utf8) + [0x80, 0xFF]
        var state: UInt64 = 1
        func next(below limit: Int) -> Int {
            state = state &* 6_364_136_223_846_793_005 &+ 1_442_695_040_888_963_407
            return Int(state >> 33) % limit
        }
        for example in try Specification(page).examples where !example.text.isEmpty {
            for round in 0..<12 {
                var bytes = example.bytes
                let start = example.textOffset + next(below: example.text.utf8.count)
                let range = start..<min(start + 1 + next(below: 12), bytes.count)
                switch round {
                case 0, 1: bytes.removeSubrange(start...)
                case 2, 3: bytes.removeSubrange(range)
                case 4, 5: bytes.insert(contentsOf: bytes[range], at: start)
                default: bytes[start] = replacements[next(below: replacements.count)]
                }
                for diagnostic in example.lint(bytes) {
                    let isSound = diagnostic.line >= 1 && diagnostic.column >= 1 && !diagnostic.message.isEmpty
                    #expect(isSound, "\(example.testDescription), round \(round): \(diagnostic.rendered)")
                }
            }
        }
    }
}
