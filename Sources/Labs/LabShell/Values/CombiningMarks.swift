/// Runs of combining marks, such as accents.
///
/// A run of any length is one `Character`, and Swift takes quadratic time to compare, hash or normalise it. Everything
/// here takes linear time.
package enum CombiningMarks {
    /// The limit of Unicode's Stream-Safe Text Format.
    package static let maxRun = 30

    package static func exceedLimit(in text: String) -> Bool { !excess(in: text).isEmpty }

    /// The cost in steps of reordering the marks of long runs during normalization.
    static func steps(toNormalize text: String) -> Int {
        excess(in: text).map { text.utf8[$0].count / 128 }.reduce(0) { $0 + $1 * $1 }
    }

    /// The part of each run that is beyond the limit.
    fileprivate static func excess(in text: String) -> [Range<String.Index>] {
        guard text.utf8.count > 2 * maxRun, text.utf8.count != text.utf16.count else { return [] }
        let scalars: String.UnicodeScalarView = text.unicodeScalars
        var ranges: [Range<String.Index>] = []
        var (length, start): (Int, String.Index) = (0, text.startIndex)
        for index in scalars.indices {
            if isMark(scalars[index]) {
                if length == maxRun { start = index }
                length += 1
            } else {
                if length > maxRun { ranges.append(start..<index) }
                length = 0
            }
        }
        return length > maxRun ? ranges + [start..<text.endIndex] : ranges
    }

    private static func isMark(_ scalar: Unicode.Scalar) -> Bool {
        scalar.value >= 0x300
            && (scalar.properties.isGraphemeExtend || scalar.properties.canonicalCombiningClass != .notReordered)
    }
}

extension String {
    /// Replaces with an ellipsis whatever is beyond `maxBytes`, or beyond the limit for a run of combining marks.
    package func abridged(maxBytes: Int = .max) -> String {
        if utf8.count > maxBytes {
            var end: Index = utf8.index(startIndex, offsetBy: maxBytes)
            while UTF8.isContinuation(utf8[end]) { end = utf8.index(before: end) }
            return String(decoding: utf8[..<end], as: UTF8.self).abridged() + "\u{2026}"
        }
        var (result, start): (String, Index) = ("", startIndex)
        for range in CombiningMarks.excess(in: self) {
            result += String(decoding: utf8[start..<range.lowerBound], as: UTF8.self) + "\u{2026}"
            start = range.upperBound
        }
        return result.isEmpty ? self : result + String(decoding: utf8[start...], as: UTF8.self)
    }
}
