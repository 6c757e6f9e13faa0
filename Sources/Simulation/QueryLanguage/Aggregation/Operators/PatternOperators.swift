import BSON
import SimKernel

extension ExpressionOperator {
    static let patterns: [ExpressionOperator] = [
        ExpressionOperator("$regexMatch", .named(["input", "regex", "options"])) { operands throws(CommandError) in
            guard let (pattern, scalars) = try subject("$regexMatch", operands) else { return .bool(false) }
            return .bool(pattern.firstMatch(in: scalars) != nil)
        },
        ExpressionOperator("$regexFind", .named(["input", "regex", "options"])) { operands throws(CommandError) in
            guard let (pattern, scalars) = try subject("$regexFind", operands),
                let range = pattern.firstMatch(in: scalars)
            else { return .null }
            return try match(pattern, range, in: scalars)
        },
        ExpressionOperator("$regexFindAll", .named(["input", "regex", "options"])) { operands throws(CommandError) in
            guard let (pattern, scalars) = try subject("$regexFindAll", operands) else { return .array([]) }
            var found: [BSONValue] = []
            var (start, bytes) = (0, 0)
            // At the end of a text only an empty one is searched.
            while start < max(1, scalars.count), let range = pattern.firstMatch(in: scalars, from: start) {
                let value = try match(pattern, range, in: scalars)
                bytes += value.memoryBytes
                try ValueLimits.check(bytes: bytes)
                try WorkMeter.charge(1)
                found.append(value)
                start = range.isEmpty ? range.upperBound + 1 : range.upperBound
            }
            return .array(found)
        },
    ]

    /// The pattern and the text; nil if either is null. The pattern is checked in any case.
    private static func subject(
        _ name: String, _ operands: [BSONValue?]
    ) throws(CommandError) -> (Pattern, [UInt32])? {
        let pattern = try pattern(name, operands[1], operands.count > 2 ? operands[2] : nil)
        guard let input = operands[0], !input.isNullish else { return nil }
        guard let text = input.string else { throw .location(51104, "\(name) needs 'input' to be of type string") }
        return pattern.map { ($0, text.scalarValues) }
    }

    private static func pattern(
        _ name: String, _ regex: BSONValue?, _ options: BSONValue?
    ) throws(CommandError) -> Pattern? {
        if let options, !options.isNullish, options.string == nil {
            throw .location(51106, "\(name) needs 'options' to be of type string")
        }
        let source: BSONRegex
        switch regex {
        case nil, .null, .undefined: return nil
        case .string(let text): source = BSONRegex(pattern: text, options: options?.string ?? "")
        case .regex(let given):
            guard given.options.isEmpty || options?.string == nil else {
                throw .location(51107, "\(name): found regex option(s) specified in both 'regex' and 'option' fields")
            }
            source = BSONRegex(pattern: given.pattern, options: options?.string ?? given.options)
        default: throw .location(51105, "\(name) needs 'regex' to be of type string or regex")
        }
        guard !source.pattern.utf8.contains(0) else {
            throw .location(51109, "\(name): regular expression cannot contain an embedded null byte")
        }
        do throws(CommandError) { return try Pattern(source.pattern, options: source.options) } catch {
            if error.code == 51108 { throw .location(51108, name + " " + error.message) }
            throw .location(51111, "Invalid Regex in \(name): \(error.message.dropFirst(Pattern.invalid.utf8.count))")
        }
    }

    private static func match(_ pattern: Pattern, _ range: Range<Int>, in scalars: [UInt32]) throws(CommandError)
        -> BSONValue
    {
        let groups = pattern.captures(in: scalars, match: range, keepsEarlierPasses: true)
        try ValueLimits.check(bytes: groups.reduce(0) { $0 + ($1?.count ?? 0) })
        let captures = groups.map { capture in
            capture.map { BSONValue.string(String(scalars: scalars[$0])) } ?? .null
        }
        return .document([
            "match": .string(String(scalars: scalars[range])), "idx": .int32(Int32(clamping: range.lowerBound)),
            "captures": .array(captures),
        ])
    }
}
