import BSON
import SimKernel

extension ExpressionOperator {
    /// Operators that treat arrays as sets. Results are sorted and have no duplicates.
    static let sets: [ExpressionOperator] = [
        ExpressionOperator("$setUnion", atLeast: 0) { operands throws(CommandError) in
            guard let sets = try members("$setUnion", 17043, operands) else { return .null }
            return .array(SortedValues(sets.flatMap { $0 }).values)
        },
        ExpressionOperator("$setIntersection", atLeast: 0) { operands throws(CommandError) in
            guard let sets = try members("$setIntersection", 17047, operands) else { return .null }
            guard let first = sets.first else { return .array([]) }
            try WorkMeter.charge(comparing: first.count, with: sets.count)
            let others = sets.dropFirst().map(SortedValues.init)
            return .array(SortedValues(first).values.filter { value in others.allSatisfy { $0.contains(value) } })
        },
        ExpressionOperator("$setDifference", 2) { operands throws(CommandError) in
            if operands.contains(where: \.isNullish) { return .null }
            let sets = try pair("$setDifference", 17048, 17049, operands)
            let removed = SortedValues(sets[1])
            var seen: Set<KeyString> = []
            return .array(sets[0].filter { !removed.contains($0) && seen.insert(KeyString($0)).inserted })
        },
        ExpressionOperator("$setEquals", atLeast: 0) { operands throws(CommandError) in
            var sets: [SortedValues] = []
            for (place, operand) in operands.enumerated() {
                guard let elements = operand?.array else {
                    throw .location(
                        17044,
                        "All operands of $setEquals must be arrays. \(place + 1)-th argument is of type: \(operand.typeName)"
                    )
                }
                sets.append(SortedValues(elements))
            }
            return .bool(sets.dropFirst().allSatisfy { $0 == sets[0] })
        },
        ExpressionOperator("$setIsSubset", 2) { operands throws(CommandError) in
            let sets = try pair("$setIsSubset", 17046, 17042, operands)
            return .bool(sets[0].allSatisfy(SortedValues(sets[1]).contains))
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

    init(_ elements: [BSONValue]) {
        WorkMeter.spend(sorting: elements.count)
        for element in elements.sorted(by: { BSONValue.compare($0, $1) < 0 })
        where values.last.map({ BSONValue.compare($0, element) != 0 }) ?? true {
            values.append(element)
        }
    }

    func contains(_ value: BSONValue) -> Bool {
        let place = values.partitioningIndex { BSONValue.compare($0, value) >= 0 }
        return place < values.count && BSONValue.compare(values[place], value) == 0
    }

    static func == (left: SortedValues, right: SortedValues) -> Bool {
        left.values.count == right.values.count
            && zip(left.values, right.values).allSatisfy { BSONValue.compare($0, $1) == 0 }
    }
}
