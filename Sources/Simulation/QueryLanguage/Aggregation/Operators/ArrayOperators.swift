import BSON

extension ExpressionOperator {
    static let arrays: [ExpressionOperator] = [
        ExpressionOperator("$size", 1) { operands throws(CommandError) in
            guard let elements = operands[0]?.array else {
                throw .location(
                    17124, "The argument to $size must be an array, but was of type: \(operands[0].typeName)")
            }
            return .int32(Int32(clamping: elements.count))
        },
        ExpressionOperator("$isArray", 1) { .bool($0[0]?.array != nil) },
        ExpressionOperator("$arrayElemAt", 2) { operands throws(CommandError) in
            guard let input = operands[0], let position = operands[1], !input.isNullish, !position.isNullish else {
                return .null
            }
            guard let elements = input.array else {
                throw .location(28689, "$arrayElemAt's first argument must be an array, but is \(input.typeName)")
            }
            guard position.isNumber else {
                throw .location(
                    28690, "$arrayElemAt's second argument must be a numeric value, but is \(position.typeName)")
            }
            guard let index = position.int64 else {
                throw .location(
                    28691,
                    "$arrayElemAt's second argument must be representable as a 32-bit integer: \(position.serverText)"
                )
            }
            let place = index < 0 ? Int64(elements.count).addingReportingOverflow(index).partialValue : index
            guard place >= 0, place < elements.count else { return Optional.none }
            return elements[Int(place)]
        },
        ExpressionOperator("$first", 1) { operands throws(CommandError) in
            try end("$first", operands[0]) { $0.first }
        },
        ExpressionOperator("$last", 1) { operands throws(CommandError) in
            try end("$last", operands[0]) { $0.last }
        },
        ExpressionOperator("$concatArrays", atLeast: 0) { operands throws(CommandError) in
            var result: [BSONValue] = []
            for operand in operands {
                guard let operand, !operand.isNullish else { return .null }
                guard let elements = operand.array else {
                    throw .location(28664, "$concatArrays only supports arrays, not \(operand.typeName)")
                }
                result += elements
            }
            return .array(result)
        },
        .comparing("$in", .positional(2...2)) { (operands, collation) throws(CommandError) in
            guard let elements = operands[1]?.array else {
                throw .location(40081, "$in requires an array as a second argument, found: \(operands[1].typeName)")
            }
            return .bool(elements.contains { order($0, operands[0], collation) == 0 })
        },
        .comparing("$indexOfArray", .positional(2...4)) { (operands, collation) throws(CommandError) in
            guard let input = operands[0], !input.isNullish else { return .null }
            guard let elements = input.array else {
                throw .location(40090, "$indexOfArray requires an array as a first argument, found: \(input.typeName)")
            }
            let start = try bound("$indexOfArray", operands, 2) ?? 0
            let end = min(try bound("$indexOfArray", operands, 3) ?? elements.count, elements.count)
            guard start < end else { return .int32(-1) }
            let place = elements[start..<end].firstIndex { order($0, operands[1], collation) == 0 }
            return .int32(Int32(clamping: place ?? -1))
        },
        ExpressionOperator("$slice", .positional(2...3)) { operands throws(CommandError) in try slice(operands) },
        ExpressionOperator("$range", .positional(2...3)) { operands throws(CommandError) in try range(operands) },
        ExpressionOperator("$reverseArray", 1) { operands throws(CommandError) in
            guard let input = operands[0], !input.isNullish else { return .null }
            guard let elements = input.array else {
                throw .location(
                    34435, "The argument to $reverseArray must be an array, but was of type: \(input.typeName)")
            }
            return .array(elements.reversed())
        },
    ]

    private static func end(
        _ name: String, _ value: BSONValue?, _ pick: ([BSONValue]) -> BSONValue?
    ) throws(CommandError) -> BSONValue? {
        guard let value, !value.isNullish else { return .null }
        guard let elements = value.array else {
            throw .location(28689, "\(name)'s argument must be an array, but is \(value.typeName)")
        }
        return pick(elements)
    }

    private static func slice(_ operands: [BSONValue?]) throws(CommandError) -> BSONValue? {
        guard let input = operands[0], let first = operands[1], !input.isNullish, !first.isNullish else { return .null }
        guard let elements = input.array else {
            throw .location(28724, "First argument to $slice must be an array, but is of type: \(input.typeName)")
        }
        guard first.isNumber else {
            throw .location(
                28725, "Second argument to $slice must be a numeric value, but is of type: \(first.typeName)")
        }
        let start = try whole(first, 28726, "Second argument to $slice can't be represented as a 32-bit integer: ")
        guard operands.count > 2 else { return .array(ArraySlicing.slice(elements, count: start)) }
        guard let second = operands[2], !second.isNullish else { return .null }
        guard second.isNumber else {
            throw .location(28727, "Third argument to $slice must be numeric, but is of type: \(second.typeName)")
        }
        let count = try whole(second, 28728, "Third argument to $slice can't be represented as a 32-bit integer: ")
        guard count > 0 else { throw .location(28729, "Third argument to $slice must be positive: \(count)") }
        return .array(ArraySlicing.slice(elements, skip: start, count: count))
    }

    /// - Throws: `code` for a number that is not a 32-bit integer.
    private static func whole(_ value: BSONValue, _ code: Int32, _ text: String) throws(CommandError) -> Int64 {
        guard let number = value.int64, Int32(exactly: number) != nil else {
            throw .location(code, text + value.valueText)
        }
        return number
    }

    /// Longest result of `$range`; the server limits its memory to 100 MB.
    private static let rangeLimit: Int64 = 1_000_000

    private static func range(_ operands: [BSONValue?]) throws(CommandError) -> BSONValue? {
        var bounds: [Int64] = []
        let names = ["a starting value", "an ending value", "a step value"]
        let kinds = [
            "starting value, found value of type: ", "ending value, found value of type: ",
            "step value, found value of type:",
        ]
        for (place, operand) in operands.enumerated() {
            guard let operand, operand.isNumber else {
                throw .location(
                    34443 + 2 * Int32(place), "$range requires a numeric \(kinds[place])\(operand.typeName)")
            }
            bounds.append(
                try whole(
                    operand, 34444 + 2 * Int32(place),
                    "$range requires \(names[place]) that can be represented as a 32-bit integer, found value: "))
        }
        let (start, end, step) = (bounds[0], bounds[1], bounds.count > 2 ? bounds[2] : 1)
        guard step != 0 else { throw .location(34449, "$range requires a non-zero step value") }
        guard (end - start) / step <= rangeLimit else {
            throw .exceededMemoryLimit("$range would use too much memory and cannot spill to disk")
        }
        return .array(stride(from: start, to: end, by: Int(step)).map { .int32(Int32(truncatingIfNeeded: $0)) })
    }
}

/// `$zip`.
enum ArrayTransposition {
    /// The n-th elements of all inputs together. Null if an input is null.
    ///
    /// - Parameter defaults: One per input, used to pad the shorter inputs; a missing value is left out.
    static func rows(
        of inputs: ArraySlice<BSONValue?>, isLongest: Bool, defaults: ArraySlice<BSONValue?>
    ) throws(CommandError) -> BSONValue {
        if inputs.contains(where: \.isNullish) { return .null }
        var columns: [[BSONValue]] = []
        for input in inputs {
            guard let column = input?.array else {
                throw .location(34468, "$zip found a non-array expression in input: \(input.valueText)")
            }
            columns.append(column)
        }
        let lengths = columns.map(\.count)
        let fillers = defaults.isEmpty ? columns.map { _ in BSONValue?.some(.null) } : Array(defaults)
        let rowCount = (isLongest ? lengths.max() : lengths.min()) ?? 0
        // A default is repeated in every row that its input lacks.
        let filled = zip(lengths, fillers).reduce(0) { $0 + max(0, rowCount - $1.0) * ($1.1 ?? .null).memoryBytes }
        try ValueLimits.check(bytes: filled)
        let rows = (0..<rowCount).map { row in
            BSONValue.array(
                zip(columns, fillers).compactMap { column, filler in row < column.count ? column[row] : filler })
        }
        return .array(rows)
    }
}

/// `$slice` of expressions and projections.
enum ArraySlicing {
    /// The first `count` elements, or the last ones if it is negative.
    static func slice(_ elements: [BSONValue], count: Int64) -> [BSONValue] {
        let size = Int(min(count.magnitude, UInt64(elements.count)))
        return count < 0 ? Array(elements.suffix(size)) : Array(elements.prefix(size))
    }

    /// `count` elements after `skip`; a negative `skip` counts from the end.
    static func slice(_ elements: [BSONValue], skip: Int64, count: Int64) -> [BSONValue] {
        let distance = Int(min(skip.magnitude, UInt64(elements.count)))
        let start = skip < 0 ? elements.count - distance : distance
        return Array(elements[start...].prefix(Int(clamping: max(0, count))))
    }
}
