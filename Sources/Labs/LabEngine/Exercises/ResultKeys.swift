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
            !(isInteger && other.isInteger) && abs(double - other.double) <= 1e-9 * max(abs(double), abs(other.double))
        }
    }

    /// The expected numbers in ascending order, without those that are close to another.
    private var numbers: [Number] = []
    private let unordered: Set<String>

    /// - Parameter unordered: The dotted paths of the arrays whose order does not count.
    init(expected: BSONValue, unordered: [String]) {
        self.unordered = Set(unordered)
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

    private func canonical(_ value: BSONValue, at path: String) -> BSONValue {
        switch value {
        case .document(let document):
            let prefix = path.isEmpty || unordered.isEmpty ? "" : path + "."
            let fields = document.map { ($0.key, canonical($0.value, at: prefix + $0.key)) }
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
