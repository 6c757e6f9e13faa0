import BSON
import SimKernel

/// A regular expression of `$regex` and the `$regex...` expressions, matched in time linear in the text.
///
/// What needs backtracking, such as back references and atomic groups, is refused with error 51091.
package struct Pattern: Sendable, Hashable {
    /// The rules by which a pattern is read and matched.
    package enum Dialect: Sendable {
        /// PCRE2, as in the server's queries.
        case pcre
        case javaScript
    }

    let program: PatternProgram
    let lookarounds: [Lookaround]
    let source: BSONRegex
    /// The names of the capturing groups in order of their opening brackets; nil for groups without one.
    package let groupNames: [String?]

    package init(_ pattern: String, options: String = "", dialect: Dialect = .pcre) throws(CommandError) {
        guard pattern.utf8.count <= Self.patternBytes else { throw Self.tooLarge }
        var parser = PatternParser(pattern, flags: try PatternFlags(options), dialect: dialect)
        program = try PatternProgram(try parser.parse(), dialect: dialect)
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
