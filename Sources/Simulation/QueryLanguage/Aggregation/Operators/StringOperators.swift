import BSON
import SimKernel

extension ExpressionOperator {
    static let strings: [ExpressionOperator] = [
        ExpressionOperator("$concat", atLeast: 0) { operands throws(CommandError) in
            var result = ""
            for operand in operands {
                guard let operand, !operand.isNullish else { return .null }
                guard let text = operand.string else {
                    throw .location(16702, "$concat only supports strings, not \(operand.typeName)")
                }
                try StringFunctions.checkLength(result.utf8.count + text.utf8.count)
                result += text
            }
            return .string(result)
        },
        ExpressionOperator("$toLower", 1) { operands throws(CommandError) in
            .string(StringFunctions.lowercased(try StringFunctions.coerced(operands[0])))
        },
        ExpressionOperator("$toUpper", 1) { operands throws(CommandError) in
            .string(StringFunctions.uppercased(try StringFunctions.coerced(operands[0])))
        },
        ExpressionOperator("$strcasecmp", 2) { operands throws(CommandError) in
            let left = StringFunctions.uppercased(try StringFunctions.coerced(operands[0]))
            let right = StringFunctions.uppercased(try StringFunctions.coerced(operands[1]))
            return .int32(Int32(UTF8Order.compare(left, right)))
        },
        ExpressionOperator("$strLenBytes", 1) { operands throws(CommandError) in
            guard let text = operands[0]?.string else {
                throw .location(34473, "$strLenBytes requires a string argument, found: \(operands[0].typeName)")
            }
            return .int32(Int32(clamping: text.utf8.count))
        },
        ExpressionOperator("$strLenCP", 1) { operands throws(CommandError) in
            guard let text = operands[0]?.string else {
                throw .location(34471, "$strLenCP requires a string argument, found: \(operands[0].typeName)")
            }
            return .int32(Int32(clamping: text.unicodeScalars.count))
        },
        ExpressionOperator("$split", 2) { operands throws(CommandError) in
            guard let text = operands[0], let separator = operands[1], !text.isNullish, !separator.isNullish else {
                return .null
            }
            guard let text = text.string else {
                throw .location(
                    40085,
                    "$split requires an expression that evaluates to a string as a first argument, found: \(text.typeName)"
                )
            }
            guard let separator = separator.string else {
                throw .location(
                    40086,
                    "$split requires an expression that evaluates to a string as a second argument, found: \(separator.typeName)"
                )
            }
            guard !separator.isEmpty else { throw .location(40087, "$split requires a non-empty separator") }
            // With more pieces than this, the result is refused as too large.
            let pieces = StringFunctions.split(text, by: separator, limit: ValueLimits.bytes / ValueSize.elementBytes)
            return .array(pieces.map(BSONValue.string))
        },
        ExpressionOperator("$substrCP", 3) { operands throws(CommandError) in try substringOfScalars(operands) },
        ExpressionOperator("$substrBytes", 3) { operands throws(CommandError) in try substringOfBytes(operands) },
        ExpressionOperator("$substr", 3) { operands throws(CommandError) in try substringOfBytes(operands) },
        ExpressionOperator("$indexOfCP", .positional(2...4)) { operands throws(CommandError) in
            try index("$indexOfCP", operands)
        },
        ExpressionOperator("$indexOfBytes", .positional(2...4)) { operands throws(CommandError) in
            try index("$indexOfBytes", operands)
        },
        ExpressionOperator("$trim", .named(["input", "chars"])) { operands throws(CommandError) in
            try trim("$trim", operands, true, true)
        },
        ExpressionOperator("$ltrim", .named(["input", "chars"])) { operands throws(CommandError) in
            try trim("$ltrim", operands, true, false)
        },
        ExpressionOperator("$rtrim", .named(["input", "chars"])) { operands throws(CommandError) in
            try trim("$rtrim", operands, false, true)
        },
        ExpressionOperator("$replaceOne", .named(["input", "find", "replacement"])) {
            operands throws(CommandError) in
            try replace("$replaceOne", operands, all: false)
        },
        ExpressionOperator("$replaceAll", .named(["input", "find", "replacement"])) {
            operands throws(CommandError) in
            try replace("$replaceAll", operands, all: true)
        },
    ]

    private static func substringOfScalars(_ operands: [BSONValue?]) throws(CommandError) -> BSONValue? {
        let scalars = try StringFunctions.coerced(operands[0]).scalarValues
        var numbers: [Int64] = []
        for (operand, (code, what)) in zip(operands.dropFirst(), [(34450, "starting index"), (34452, "length")]) {
            guard let operand, operand.isNumber else {
                throw .location(
                    Int32(code), "$substrCP: \(what) must be a numeric type (is BSON type \(operand.typeName))")
            }
            guard let number = operand.int64, Int32(exactly: number) != nil else {
                throw .location(
                    Int32(code + 1),
                    "$substrCP: \(what) cannot be represented as a 32-bit integral value: \(operand.valueText)")
            }
            numbers.append(number)
        }
        let (start, length) = (numbers[0], numbers[1])
        guard length >= 0 else { throw .location(34454, "$substrCP: length must be a nonnegative integer.") }
        guard start >= 0 else { throw .location(34455, "$substrCP: the starting index must be nonnegative integer.") }
        guard start < scalars.count else { return .string("") }
        let end = min(scalars.count, Int(clamping: start &+ min(length, Int64(scalars.count))))
        return .string(String(scalars: scalars[Int(start)..<end]))
    }

    private static func substringOfBytes(_ operands: [BSONValue?]) throws(CommandError) -> BSONValue? {
        let bytes = Array(try StringFunctions.coerced(operands[0]).utf8)
        guard let start = operands[1].flatMap(MatchParser.truncated) else {
            throw .location(
                16034, "$substrBytes:  starting index must be a numeric type (is BSON type \(operands[1].typeName))")
        }
        guard let length = operands[2].flatMap(MatchParser.truncated) else {
            throw .location(
                16035, "$substrBytes:  length must be a numeric type (is BSON type \(operands[2].typeName))")
        }
        guard start >= 0 else {
            throw .location(50752, "$substrBytes:  starting index must be non-negative (got: \(start))")
        }
        guard start < bytes.count else { return .string("") }
        let end =
            length < 0 ? bytes.count : min(bytes.count, Int(start) + Int(clamping: min(length, Int64(bytes.count))))
        guard !StringFunctions.isContinuation(bytes[Int(start)]) else {
            throw .location(28656, "$substrBytes:  Invalid range, starting index is a UTF-8 continuation byte.")
        }
        guard end == bytes.count || !StringFunctions.isContinuation(bytes[end]) else {
            throw .location(28657, "$substrBytes:  Invalid range, ending index is in the middle of a UTF-8 character.")
        }
        return .string(String(decoding: bytes[Int(start)..<end], as: UTF8.self))
    }

    private static func index(_ name: String, _ operands: [BSONValue?]) throws(CommandError) -> BSONValue? {
        guard let text = operands[0], !text.isNullish else { return .null }
        guard let text = text.string else {
            throw .location(
                name == "$indexOfCP" ? 40093 : 40091,
                "\(name) requires a string as the first argument, found: \(text.typeName)")
        }
        guard let token = operands[1]?.string else {
            throw .location(
                name == "$indexOfCP" ? 40094 : 40092,
                "\(name) requires a string as the second argument, found: \(operands[1].typeName)")
        }
        let bytes = Array(text.utf8)
        // Where each character begins, unless positions count bytes.
        var places: [Int]?
        if name == "$indexOfCP" {
            places = bytes.indices.filter { !StringFunctions.isContinuation(bytes[$0]) } + [bytes.count]
        }
        let count = places.map { $0.count - 1 } ?? bytes.count
        let start = try bound(name, operands, 2) ?? 0
        let end = min(try bound(name, operands, 3) ?? count, count)
        guard start <= end,
            let found = TextSearch(Array(token.utf8)).firstMatchOffset(
                in: bytes, from: places?[start] ?? start, to: places?[end] ?? end)
        else { return .int32(-1) }
        return .int32(Int32(clamping: places.map { $0.partitioningIndex { $0 >= found } } ?? found))
    }

    static func bound(_ name: String, _ operands: [BSONValue?], _ index: Int) throws(CommandError) -> Int? {
        guard index < operands.count, let value = operands[index] else { return nil }
        guard let number = value.int64 else {
            throw .location(
                40096,
                "\(name) requires an integral \(index == 2 ? "starting" : "ending") index, found a value of type: \(value.typeName), with value: \(value.serverText)"
            )
        }
        guard number >= 0 else {
            throw .location(
                40097, "\(name) requires a nonnegative \(index == 2 ? "start" : "ending") index, found: \(number)")
        }
        return Int(clamping: number)
    }

    private static func trim(
        _ name: String, _ operands: [BSONValue?], _ left: Bool, _ right: Bool
    ) throws(CommandError) -> BSONValue? {
        guard let input = operands[0], !input.isNullish else { return .null }
        guard let text = input.string else {
            throw .location(
                50699,
                "\(name) requires its input to be a string, got \(input.valueText) (of type \(input.typeName)) instead."
            )
        }
        var trimmed = StringFunctions.whiteSpace
        if operands.count > 1 {
            guard let given = operands[1], !given.isNullish else { return .null }
            guard let characters = given.string else {
                throw .location(
                    50700,
                    "\(name) requires 'chars' to be a string, got \(given.valueText) (of type \(given.typeName)) instead."
                )
            }
            trimmed = characters.scalarValues
        }
        let removed = Set(trimmed)
        var scalars = text.unicodeScalars[...]
        if left { scalars = scalars.drop { removed.contains($0.value) } }
        if right {
            while let last = scalars.last, removed.contains(last.value) { scalars.removeLast() }
        }
        return .string(String(scalars))
    }

    private static func replace(_ name: String, _ operands: [BSONValue?], all: Bool) throws(CommandError) -> BSONValue?
    {
        var texts: [String] = []
        for (operand, (part, code)) in zip(operands, [("input", 51746), ("find", 51745), ("replacement", 51744)]) {
            guard let operand, !operand.isNullish else { continue }
            guard let text = operand.string else {
                throw .location(Int32(code), "\(name) requires that '\(part)' be a string, found: \(operand.valueText)")
            }
            texts.append(text)
        }
        guard texts.count == 3 else { return .null }
        if texts[1].isEmpty, all {
            let count = texts[0].unicodeScalars.count + 1
            try WorkMeter.charge(count / 16)
            try StringFunctions.checkLength(texts[0].utf8.count + count * texts[2].utf8.count)
            return .string(texts[2] + texts[0].unicodeScalars.map { "\($0)" + texts[2] }.joined())
        }
        guard !texts[1].isEmpty else { return .string(texts[2] + texts[0]) }
        let parts = StringFunctions.split(texts[0], by: texts[1], limit: all ? .max : 1)
        try WorkMeter.charge(parts.count / 16)
        try StringFunctions.checkLength(
            texts[0].utf8.count + (parts.count - 1) * (texts[2].utf8.count - texts[1].utf8.count))
        return .string(parts.joined(separator: texts[2]))
    }
}
