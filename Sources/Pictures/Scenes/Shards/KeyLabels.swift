import BSON
import QueryLanguage
import ShardCluster
import Wording

/// Short labels for a shard key, its bounds and its chunks. They show the first two fields.
///
/// A hash is given as its position among all hashes, from 0 to 100 %.
struct KeyLabels {
    let pattern: ShardKeyPattern

    /// With a comma, the values 1 and 200 would look like one number.
    private static let separator: String = " \u{B7} "

    /// `["country", "hash(customer)"]`
    var fields: [String] { pattern.fields.prefix(2).enumerated().map { wrapped(name(ofField: $0), $1) } }

    func name(ofField index: Int) -> String { ShardKeyText.plain(.string(pattern.fields[index].name)) }

    /// "code below 316": the part of one value of the first field that a chunk holds. Nil if it holds all of it.
    func secondField(of range: ShardKeyRange, within value: BSONValue) -> String? {
        func second(of bound: KeyBound, otherwise end: BSONValue) -> BSONValue {
            let values = bound.document.map(\.value)
            return KeyString(values[0]) == KeyString(pattern.routed(value, at: 0)) ? values[1] : end
        }
        let low = second(of: range.min, otherwise: .minKey)
        let high = second(of: range.max, otherwise: .maxKey)
        return low == .minKey && high == .maxKey ? nil : "\(name(ofField: 1)) \(intervals(low, high, at: 1)[0])"
    }

    /// "DE · hash(412)"
    func text(of example: KeyAxis.Example) -> String {
        zip(example.values.prefix(2), pattern.fields).map { wrapped(ShardKeyText.plain($0.value), $1) }
            .joined(separator: Self.separator)
    }

    /// "DE · 412". A second value of MinKey is left out, and one of MaxKey gives "after DE".
    func text(of bound: KeyBound) -> String {
        let values: [BSONValue] = bound.document.prefix(2).map(\.value)
        let first: String = text(values[0], at: 0)
        guard values.count > 1, values[1] != .minKey, values[0] != .maxKey else { return first }
        return values[1] == .maxKey ? "after " + first : first + Self.separator + text(values[1], at: 1)
    }

    func text(of values: [BSONValue]) -> String {
        values.prefix(2).map(ShardKeyText.plain).joined(separator: Self.separator)
    }

    /// "before Gus", "Gus until Ivy", "from Ivy"
    func words(for range: ShardKeyRange) -> String {
        guard pattern.fields[0].hashed, range != pattern.keySpace else { return words(from: range.min, to: range.max) }
        return labels(of: range)[0][0].replacing("hashes", with: "hash")
    }

    func words(from low: KeyBound, to high: KeyBound) -> String {
        if low == pattern.globalMin { return high == pattern.globalMax ? "all keys" : "before " + text(of: high) }
        return high == pattern.globalMax ? "from " + text(of: low) : "\(text(of: low)) until \(text(of: high))"
    }

    /// A chunk whose documents share a value is labelled with that value instead of its bounds.
    func labels(of segment: KeyAxis.Segment) -> [[String]] {
        guard let first = segment.commonValues.first else { return labels(of: segment.range) }
        let isDivided = [segment.range.min, segment.range.max].contains { bound in
            let values = bound.document.map(\.value)
            return values.count > 1 && values[0] == first && values[1] != .minKey && values[1] != .maxKey
        }
        let value = text(of: isDivided ? segment.commonValues : [first])
        let part = isDivided && segment.commonValues.count == 1 ? "part of " : ""
        let field = first.string == nil ? pattern.fields[0].name + " " : ""
        return [[part + field + value], [part + value]]
    }

    /// Labels of one or two lines for a chunk, the most complete first.
    func labels(of range: ShardKeyRange) -> [[String]] {
        let low: [BSONValue] = range.min.document.prefix(2).map(\.value)
        let high: [BSONValue] = range.max.document.prefix(2).map(\.value)
        if low.count > 1, low[0] == high[0] {
            let first: String = text(low[0], at: 0)
            if low[1] == .minKey, high[1] == .maxKey { return [[first]] }
            let second: [String] = intervals(low[1], high[1], at: 1)
            return [[first + Self.separator + second[0]]] + second.map { [first, $0] }
        }
        if pattern.fields[0].hashed { return intervals(low[0], high[0], at: 0).map { [$0] } }
        // The key axis shows where the second field divides the values at the ends.
        if dividesValue(range.min) || dividesValue(range.max) || pattern.isHashed {
            return ["part of ", ""].flatMap { part in
                let ends = zip([range.min, range.max], [low, high]).map { bound, values in
                    dividesValue(bound) ? part + text(values[0], at: 0) : text(of: bound)
                }
                let values = ends.joined(separator: " \u{2013} ")
                return [["\(fields[0]): \(values)"], [values]]
            }
        }
        let start = text(of: range.min)
        let end = text(of: range.max)
        let open = low[0] == .minKey ? "< " + end : "\u{2265} " + start
        return [["\(start) \u{2013} \(end)"], [start + " \u{2013}", end], [open]]
    }

    /// Whether a bound lies among the documents that share a value of the first field.
    private func dividesValue(_ bound: KeyBound) -> Bool {
        bound.document.prefix(2).dropFirst().contains { $0.value != .minKey && $0.value != .maxKey }
    }

    /// The values of one field, as a long and a short text.
    private func intervals(_ low: BSONValue, _ high: BSONValue, at index: Int) -> [String] {
        guard !pattern.fields[index].hashed else {
            let start: String = Figure.decimal(Self.position(ofHash: low) * 100, places: 0)
            let shares: String = start + "\u{2013}" + Figure.percent(Self.position(ofHash: high))
            return ["hashes " + shares, shares]
        }
        let (start, end) = (text(low, at: index), text(high, at: index))
        if low == .minKey { return ["below " + end, "< " + end] }
        return [high == .maxKey ? "from " + start : "\(start) \u{2013} \(end)", "\u{2265} " + start]
    }

    private func text(_ value: BSONValue, at index: Int) -> String {
        // Without quotes, the bound "Ada " would look the same as "Ada".
        if value.string?.hasSuffix(" ") == true { return "\"\(ShardKeyText.plain(value))\"" }
        guard pattern.fields[index].hashed, value.double != nil else { return ShardKeyText.plain(value) }
        return "hash " + Figure.percent(Self.position(ofHash: value))
    }

    private func wrapped(_ text: String, _ field: ShardKeyPattern.Field) -> String {
        field.hashed ? "hash(\(text))" : text
    }

    private static func position(ofHash value: BSONValue) -> Double {
        value.double.map { min(max($0 / 0x1p64 + 0.5, 0), 1) } ?? (value == .minKey ? 0 : 1)
    }
}
