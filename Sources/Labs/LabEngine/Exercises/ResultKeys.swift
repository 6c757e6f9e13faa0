import BSON

/// Gives equal keys to values that are equal as data, so that rows can be matched by hashing.
///
/// A tolerance cannot be hashed, so each number is first replaced by the expected number that it is close to.
struct ResultKeys {
    private struct Number {
        let value: BSONValue
        let double: Double
        /// Two different integers, such as ids or timestamps, are never close.
        let isInteger: Bool

        init?(_ value: BSONValue) {
            guard let double = value.double, double.isFinite else { return nil }
            self.value = value
            self.double = double
            isInteger = value.int64 != nil && (value.type != .double || double.magnitude <= 0x1p53)
        }

        func isClose(to other: Number) -> Bool {
            // A relative tolerance does not cover the rounding error of a sum that should be 0.
            let tolerance = max(1e-12, 1e-9 * max(abs(double), abs(other.double)))
            return !(isInteger && other.isInteger) && abs(double - other.double) <= tolerance
        }
    }

    /// The expected numbers in ascending order, without those that are close to another.
    private var numbers: [Number] = []
    private let unordered: Set<String>
    private let ignored: [String]

    init(expected: BSONValue, options: ComparisonOptions) {
        unordered = Set(options.unordered)
        ignored = options.ignored
        var all: [Number] = []
        var pending = [expected]
        while let value = pending.popLast() {
            if let number = Number(value) { all.append(number) }
            pending += value.array ?? value.document?.values ?? []
        }
        for number in all.sorted(by: { $0.double < $1.double }) {
            if let last = numbers.last, last.double == number.double || last.isClose(to: number) {
                if number.isInteger { numbers[numbers.count - 1] = number }
            } else {
                numbers.append(number)
            }
        }
    }

    /// - Parameter path: Where the value is in its row; empty for the row itself.
    func key(of value: BSONValue, at path: String = "") -> KeyString { KeyString(canonical(value, at: path)) }

    /// The value of a field as it is compared; nil if it is ignored, or has nothing but ignored fields.
    func significant(_ value: BSONValue?, at path: String) -> BSONValue? {
        guard let value, !ignored.contains(path) else { return .none }
        let rest = canonical(value, at: path)
        let isParent = ignored.contains { $0.hasPrefix(path + ".") }
        return isParent && rest.rows.allSatisfy { $0.document?.isEmpty == true } ? .none : .some(rest)
    }

    /// Whether nothing of a top-level field counts in any of the rows.
    func ignores(_ field: String, in rows: [BSONValue]) -> Bool {
        ignored.contains { $0.hasPrefix(field) }
            && rows.allSatisfy { significant($0.document?[field], at: field) == nil }
    }

    private func canonical(_ value: BSONValue, at path: String) -> BSONValue {
        switch value {
        case .document(let document):
            let prefix = path.isEmpty || (unordered.isEmpty && ignored.isEmpty) ? "" : path + "."
            let fields = document.compactMap { key, value in significant(value, at: prefix + key).map { (key, $0) } }
            return .document(BSONDocument(fields.sorted { $0.0.utf8.lexicographicallyPrecedes($1.0.utf8) }))
        case .array(let values):
            let elements = values.map { canonical($0, at: path) }
            return .array(unordered.contains(path) ? elements.sorted { BSONValue.compare($0, $1) < 0 } : elements)
        default: return Number(value).flatMap(expectedNumber) ?? value
        }
    }

    private func expectedNumber(closeTo number: Number) -> BSONValue? {
        guard !numbers.isEmpty else { return nil }
        var (low, high) = (0, numbers.count - 1)
        while high - low > 1 {
            let middle = (low + high) / 2
            if numbers[middle].double < number.double { low = middle } else { high = middle }
        }
        let nearest = numbers[number.double - numbers[low].double < numbers[high].double - number.double ? low : high]
        return nearest.isClose(to: number) ? nearest.value : .none
    }
}
