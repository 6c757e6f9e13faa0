import BSON
import SimKernel

/// A regular expression of `$regex` and the `$regex...` expressions, matched in time linear in the text.
///
/// PCRE's syntax without what needs backtracking (back references, atomic groups): those end in error
/// 51091. Options i, m, s, x.
package struct Pattern: Sendable, Hashable {
    let program: PatternProgram
    let lookarounds: [Lookaround]
    let source: BSONRegex
    /// The names of the capturing groups in order of their opening brackets; nil for groups without one.
    package let groupNames: [String?]

    /// - Parameter isJavaScript: Allows a lookbehind whose length varies, which the server refuses.
    package init(_ pattern: String, options: String = "", isJavaScript: Bool = false) throws(CommandError) {
        guard pattern.utf8.count <= Self.patternBytes else { throw Self.tooLarge }
        var parser = PatternParser(pattern, flags: try PatternFlags(options), isJavaScript: isJavaScript)
        program = try PatternProgram(try parser.parse())
        lookarounds = parser.lookarounds
        let instructions = lookarounds.reduce(program.instructions.count) { $0 + $1.instructionCount }
        WorkMeter.spend(2 + instructions / 4)
        guard instructions <= PatternProgram.instructionLimit else { throw Self.tooLarge }
        groupNames = parser.groupNames
        source = BSONRegex(pattern: pattern, options: options)
    }

    /// The prefix of syntax error messages.
    static let invalid = "Regular expression is invalid: "

    static var tooLarge: CommandError { .location(51091, invalid + "regular expression is too large") }

    /// Longest pattern, in bytes, as the server's `regexMaxPatternSize`.
    static let patternBytes = 16_384

    package func matches(_ text: String) -> Bool { PatternSearch(self, in: text.scalarValues).hasMatch }
}
