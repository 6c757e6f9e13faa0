import BSON
import SimKernel

extension ExpressionOperator {
    /// Operators that treat arrays as sets. Results are sorted and have no duplicates.
    static let sets: [ExpressionOperator] = [
        .comparing("$setUnion", .positional(0...Int.max)) { (operands, collation) throws(CommandError) in
            guard let sets = try members("$setUnion", 17043, operands) else { return .null }
            return .array(SortedValues(sets.flatMap { $0 }, collation).values)
        },
        .comparing("$setIntersection", .positional(0...Int.max)) { (operands, collation) throws(CommandError) in
            guard let sets = try members("$setIntersection", 17047, operands) else { return .null }
            guard let first = sets.first else { return .array([]) }
            try WorkMeter.charge(comparing: first.count, with: sets.count)
            let others = sets.dropFirst().map { SortedValues($0, collation) }
            return .array(
                SortedValues(first, collation).values.filter { value in others.allSatisfy { $0.contains(value) } })
        },
        .comparing("$setDifference", .positional(2...2)) { (operands, collation) throws(CommandError) in
            if operands.contains(where: \.isNullish) { return .null }
            let sets = try pair("$setDifference", 17048, 17049, operands)
            let removed = SortedValues(sets[1], collation)
            var seen: Set<KeyString> = []
            return .array(
                sets[0].filter { !removed.contains($0) && seen.insert(KeyString(collation.key($0))).inserted })
        },
        .comparing("$setEquals", .positional(0...Int.max)) { (operands, collation) throws(CommandError) in
            var sets: [SortedValues] = []
            for (place, operand) in operands.enumerated() {
                guard let elements = operand?.array else {
                    throw .location(
                        17044,
                        "All operands of $setEquals must be arrays. \(place + 1)-th argument is of type: \(operand.typeName)"
                    )
                }
                sets.append(SortedValues(elements, collation))
            }
            return .bool(sets.dropFirst().allSatisfy { $0 == sets[0] })
        },
        .comparing("$setIsSubset", .positional(2...2)) { (operands, collation) throws(CommandError) in
            let sets = try pair("$setIsSubset", 17046, 17042, operands)
            return .bool(sets[0].allSatisfy(SortedValues(sets[1], collation).contains))
        },
        ExpressionOperator("$anyElementTrue", 1) { operands throws(CommandError) in
            guard let elements = operands[0]?.array else {
                throw .location(17041, "$anyElementTrue's argument must be an array, but is \(operands[0].typeName)")
            }
            return .bool(elements.contains(where: \.truthy))
        },
        ExpressionOperator("$allElementsTrue", 1) { operands throws(CommandError) in
            guard let elements = operands[0]?.array else {
                throw .location(17040, "$allElementsTrue's argument must be an array, but is \(operands[0].typeName)")
            }
            return .bool(elements.allSatisfy(\.truthy))
        },
    ]

    private static func pair(
        _ name: String, _ firstCode: Int32, _ secondCode: Int32, _ operands: [BSONValue?]
    ) throws(CommandError) -> [[BSONValue]] {
        var result: [[BSONValue]] = []
        for (operand, (code, which)) in zip(operands, [(firstCode, "First"), (secondCode, "Second")]) {
            guard let elements = operand?.array else {
                throw .location(
                    code, "both operands of \(name) must be arrays. \(which) argument is of type: \(operand.typeName)")
            }
            result.append(elements)
        }
        return result
    }

    private static func members(
        _ name: String, _ code: Int32, _ operands: [BSONValue?]
    ) throws(CommandError) -> [[BSONValue]]? {
        var result: [[BSONValue]] = []
        for operand in operands {
            guard let operand, !operand.isNullish else { return nil }
            guard let elements = operand.array else {
                throw .location(
                    code, "All operands of \(name) must be arrays. One argument is of type: \(operand.typeName)")
            }
            result.append(elements)
        }
        return result
    }
}

/// Sorted values without duplicates, by query equality.
struct SortedValues: Sendable, Equatable {
    private(set) var values: [BSONValue] = []
    /// The collation's key of each value.
    private var keys: [BSONValue] = []
    private let collation: Collation

    init(_ elements: [BSONValue], _ collation: Collation) {
        self.collation = collation
        WorkMeter.spend(sorting: elements.count)
        let all = collation.keys(elements)
        for place in all.indices.sorted(by: { BSONValue.compare(all[$0], all[$1]) < 0 })
        where keys.last.map({ BSONValue.compare($0, all[place]) != 0 }) ?? true {
            values.append(elements[place])
            keys.append(all[place])
        }
    }

    func contains(_ value: BSONValue) -> Bool { place(of: value) != nil }

    func place(of value: BSONValue) -> Int? {
        let key = collation.key(value)
        let place = keys.partitioningIndex { BSONValue.compare($0, key) >= 0 }
        return place < keys.count && BSONValue.compare(keys[place], key) == 0 ? place : nil
    }

    static func == (left: SortedValues, right: SortedValues) -> Bool {
        left.keys.count == right.keys.count && zip(left.keys, right.keys).allSatisfy { BSONValue.compare($0, $1) == 0 }
    }
}
