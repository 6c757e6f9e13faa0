import BSON

extension ExpressionOperator {
    static let dates: [ExpressionOperator] = [
        shifting("$dateAdd", sign: 1), shifting("$dateSubtract", sign: -1),
        ExpressionOperator(
            "$dateDiff",
            .named(
                ["startDate", "endDate", "unit", "timezone", "startOfWeek"],
                defaults: ["timezone": "UTC", "startOfWeek": "sunday"])
        ) { operands throws(CommandError) in
            guard !operands[0].isNullish, !operands[1].isNullish,
                let unit = try DateOperand.unit("$dateDiff", operands[2]),
                let week = try DateOperand.startOfWeek("$dateDiff", operands[4], unit: unit),
                let zone = try DateOperand.zone("$dateDiff", operands[3])
            else { return .null }
            let start = try DateOperand.date("$dateDiff", "startDate", 5_166_307, operands[0])
            let end = try DateOperand.date("$dateDiff", "endDate", 5_166_307, operands[1])
            let first = DateArithmetic.bin(start, unit, size: 1, startOfWeek: week, zone: zone)
            let last = DateArithmetic.bin(end, unit, size: 1, startOfWeek: week, zone: zone)
            let (difference, overflow) = last.subtractingReportingOverflow(first)
            guard !overflow else { throw .location(5_166_308, "dateDiff overflowed") }
            return .int64(difference)
        },
        ExpressionOperator(
            "$dateTrunc",
            .named(
                ["date", "unit", "binSize", "timezone", "startOfWeek"],
                defaults: ["binSize": 1, "timezone": "UTC", "startOfWeek": "sunday"])
        ) { operands throws(CommandError) in
            guard !operands[0].isNullish, let unit = try DateOperand.unit("$dateTrunc", operands[1]),
                let size = try binSize(operands[2]),
                let week = try DateOperand.startOfWeek("$dateTrunc", operands[4], unit: unit),
                let zone = try DateOperand.zone("$dateTrunc", operands[3])
            else { return .null }
            let date = try DateOperand.date("$dateTrunc", "date", 5_439_012, operands[0])
            guard size <= DateArithmetic.maxBinSize(unit) else {
                throw .location(5_439_006, "dateTrunc unsupported binSize value")
            }
            let bin = DateArithmetic.bin(date, unit, size: size, startOfWeek: week, zone: zone)
            return .date(DateArithmetic.binStart(bin, unit, size: size, startOfWeek: week, zone: zone))
        },
    ]

    private static func binSize(_ value: BSONValue?) throws(CommandError) -> Int64? {
        guard let value, !value.isNullish else { return nil }
        guard let size = value.int64 else {
            throw .location(
                5_439_017,
                "$dateTrunc requires 'binSize' to be a 64-bit integer, but got value '\(value.valueText)' of type \(value.typeName)"
            )
        }
        guard size > 0 else {
            throw .location(5_439_018, "$dateTrunc requires 'binSize' to be greater than 0, but got value \(size)")
        }
        return size
    }

    private static func shifting(_ name: String, sign: Int64) -> ExpressionOperator {
        ExpressionOperator(
            name, .named(["startDate", "unit", "amount", "timezone"], defaults: ["timezone": "UTC"])
        ) { operands throws(CommandError) in
            guard let start = operands[0], !start.isNullish, let unit = try DateOperand.unit(name, operands[1]),
                let amount = operands[2], !amount.isNullish, let zone = try DateOperand.zone(nil, operands[3])
            else { return .null }
            guard let start = DateOperand.milliseconds(start) else {
                throw .location(5_166_403, "\(name) requires startDate to be convertible to a date")
            }
            guard let amount = amount.int64 else {
                throw .location(5_166_405, "\(name) expects integer amount of time units")
            }
            let (signed, overflow) = amount.multipliedReportingOverflow(by: sign)
            guard !overflow else {
                throw .location(6_045_000, "invalid \(name) 'amount' parameter value: \(amount)")
            }
            return .date(try DateArithmetic.add(start, signed, unit, zone: zone))
        }
    }
}

/// Operands shared by the date operators. Functions return nil for null and missing values.
enum DateOperand {
    /// A date, or a value that contains one, such as an ObjectId.
    static func milliseconds(_ value: BSONValue?) -> Int64? {
        switch value {
        case .date(let ms): ms
        case .timestamp(let time): Int64(time.seconds) * 1_000
        case .objectID(let id): Int64(id.timestamp) * 1_000
        default: nil
        }
    }

    static func date(_ value: BSONValue?) throws(CommandError) -> Int64 {
        guard let ms = milliseconds(value) else {
            throw .location(16006, "can't convert from BSON type \(value.typeName) to Date")
        }
        return ms
    }

    static func date(
        _ name: String, _ argument: String, _ code: Int32, _ value: BSONValue?
    ) throws(CommandError) -> Int64 {
        guard let ms = milliseconds(value) else {
            throw .location(code, "\(name) requires '\(argument)' to be a date, but got \(value.typeName)")
        }
        return ms
    }

    static func unit(_ name: String, _ value: BSONValue?) throws(CommandError) -> String? {
        guard let value, !value.isNullish else { return nil }
        guard let text = value.string else {
            throw .location(5_439_013, "\(name) requires 'unit' to be a string, but got \(value.typeName)")
        }
        guard text.isASCII,
            DateArithmetic.milliseconds(ofUnit: text) != nil || DateArithmetic.months(ofUnit: text) != nil
        else {
            throw CommandError.failedToParse("unknown time unit value: \(text)").inside(
                "\(name) parameter 'unit' value parsing failed")
        }
        return text
    }

    /// The first day of the week, where 1 is Monday. For units other than weeks the operand is neither used nor
    /// checked.
    static func startOfWeek(_ name: String, _ value: BSONValue?, unit: String) throws(CommandError) -> Int64? {
        guard unit == "week" else { return 7 }
        guard let value, !value.isNullish else { return nil }
        guard let text = value.string else {
            throw .location(5_439_015, "\(name) requires 'startOfWeek' to be a string, but got \(value.typeName)")
        }
        let day = StringFunctions.lowercased(text)
        guard day.isASCII, let index = daysOfWeek.firstIndex(where: { $0 == day || $0.prefix(3) == day }) else {
            throw .location(
                5_439_016, "\(name) parameter 'startOfWeek' value cannot be recognized as a day of a week: \(text)")
        }
        return Int64(index) + 1
    }

    static let daysOfWeek = ["monday", "tuesday", "wednesday", "thursday", "friday", "saturday", "sunday"]

    /// - Parameter name: The operator, if its errors name the parameter.
    static func zone(_ name: String?, _ value: BSONValue?) throws(CommandError) -> DateZone? {
        guard let value, !value.isNullish else { return nil }
        let error: CommandError
        if let text = value.string {
            if let zone = DateZone(text) { return zone }
            error = .location(40485, "unrecognized time zone identifier: \"\(text)\"")
        } else {
            error = .location(40517, "timezone must evaluate to a string, found \(value.typeName)")
        }
        throw name.map { error.inside("\($0) parameter 'timezone' value parsing failed") } ?? error
    }

    /// `$dateFromParts`: year, month, day or their weekly counterparts, then the time and the time zone.
    static func date(
        fromParts operands: [BSONValue?], named names: [String], isWeekly: Bool
    ) throws(CommandError) -> BSONValue {
        var parts: [Int64] = []
        for (name, value) in zip(names, operands.dropLast()) {
            guard let value, !value.isNullish else { return .null }
            guard let number = value.int64 else {
                throw .location(
                    40515,
                    "'\(name)' must evaluate to an integer, found \(value.typeName) with value \(value.valueText)")
            }
            if parts.isEmpty {
                guard (1...9999).contains(number) else {
                    throw .location(
                        40523, "'\(name)' must evaluate to an integer in the range 1 to 9999, found \(number)")
                }
            } else if name != "second", name != "millisecond", Int16(exactly: number) == nil {
                throw .location(
                    31034,
                    "'\(name)' must evaluate to a value in the range [-32768, 32767]; value \(number) is not in range")
            }
            parts.append(number)
        }
        guard let zone = try zone(nil, operands.last ?? nil) else { return .null }
        var date = DateParts()
        (date.year, date.month, date.day) = (parts[0], parts[1], parts[2])
        if isWeekly { date = DateParts(isoWeekYear: parts[0], week: parts[1], day: parts[2]) }
        (date.hour, date.minute, date.second, date.millisecond) = (parts[3], parts[4], parts[5], parts[6])
        guard Int64(exactly: date.timeOfDayMs) != nil else {
            throw CommandError(
                .durationOverflow, "Overflow casting from a lower-precision duration to a higher-precision duration")
        }
        return .date(zone.milliseconds(fromLocal: date.milliseconds()))
    }
}
