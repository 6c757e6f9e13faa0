import BSON
import SimKernel

/// A regular expression of `$regex` and the `$regex...` expressions, matched in time linear in the text.
///
/// PCRE's syntax without what needs backtracking (back references, look-around, atomic groups): those end in error
/// 51091. Options i, m, s, x.
package struct Pattern: Sendable, Hashable {
    let program: PatternProgram
    let source: BSONRegex
    /// The names of the capturing groups in order of their opening brackets; nil for groups without one.
    package let groupNames: [String?]

    package init(_ pattern: String, options: String = "") throws(CommandError) {
        guard pattern.utf8.count <= Self.patternBytes else {
            throw .location(51091, Self.invalid + "regular expression is too large")
        }
        let flags = try PatternFlags(options)
        let parsed = try PatternParser.parse(pattern, flags: flags)
        program = try PatternProgram(parsed.node)
        WorkMeter.spend(2 + program.instructions.count / 4)
        groupNames = parsed.groupNames
        source = BSONRegex(pattern: pattern, options: options)
    }

    /// What messages about syntax errors begin with.
    static let invalid = "Regular expression is invalid: "

    /// Longest pattern, in bytes, as the server's `regexMaxPatternSize`.
    static let patternBytes = 16_384

    package func matches(_ text: String) -> Bool {
        var machine = PatternMachine(program, text: text)
        return machine.matches()
    }

    /// The first match that starts at or after `start`, as scalar offsets.
    package func firstMatch(in scalars: [UInt32], from start: Int = 0) -> Range<Int>? {
        var machine = PatternMachine(program, scalars: scalars)
        return machine.firstMatch(from: start)
    }

    /// What each group captured within a match from `firstMatch`.
    ///
    /// - Parameter keepsEarlierPasses: Whether a group that took no part in a repetition's last pass has the value of an
    ///   earlier one, as in PCRE. In JavaScript it has none.
    package func captures(
        in scalars: [UInt32], match: Range<Int>, keepsEarlierPasses: Bool = false
    ) -> [Range<Int>?] {
        guard !groupNames.isEmpty else { return [] }
        var machine = PatternCaptures(
            program, scalars: scalars, groups: groupNames.count, keepsEarlierPasses: keepsEarlierPasses)
        return machine.groups(of: match)
    }
}
