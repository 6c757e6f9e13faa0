import BSON

extension ExpressionOperator {
    static let dateParts: [ExpressionOperator] = [
        part("$year") { .int32(Int32(clamping: $0.year)) }, part("$month") { .int32(Int32($0.month)) },
        part("$dayOfMonth") { .int32(Int32($0.day)) }, part("$hour") { .int32(Int32($0.hour)) },
        part("$minute") { .int32(Int32($0.minute)) }, part("$second") { .int32(Int32($0.second)) },
        part("$millisecond") { .int32(Int32($0.millisecond)) }, part("$dayOfYear") { .int32(Int32($0.dayOfYear)) },
        part("$dayOfWeek") { .int32(Int32($0.isoDayOfWeek % 7 + 1)) },
        part("$isoDayOfWeek") { .int32(Int32($0.isoDayOfWeek)) }, part("$isoWeek") { .int32(Int32($0.isoWeek.week)) },
        part("$week") { .int32(Int32($0.week)) }, part("$isoWeekYear") { .int64($0.isoWeek.year) },
        ExpressionOperator(
            "$dateToParts",
            .named(["date", "timezone", "iso8601"], defaults: ["timezone": "UTC", "iso8601": false])
        ) { operands throws(CommandError) in
            guard let date = operands[0], !date.isNullish, let zone = try DateOperand.zone(nil, operands[1]),
                let form = operands[2], !form.isNullish
            else { return .null }
            guard case .bool(let isWeekly) = form else {
                throw .location(40521, "iso8601 must evaluate to a bool, found \(form.typeName)")
            }
            let ms = try DateOperand.date(date)
            return .document(DateParts(ms, offset: zone.offset(at: ms)).fields(isWeekly: isWeekly))
        },
        ExpressionOperator("$tsSecond", 1) { operands throws(CommandError) in
            try timestamp("$tsSecond", 5_687_301, operands[0]) { Int64($0.seconds) }
        },
        ExpressionOperator("$tsIncrement", 1) { operands throws(CommandError) in
            try timestamp("$tsIncrement", 5_687_302, operands[0]) { Int64($0.increment) }
        },
    ]

    private static func timestamp(
        _ name: String, _ code: Int32, _ value: BSONValue?, _ part: (BSONTimestamp) -> Int64
    ) throws(CommandError) -> BSONValue {
        guard let value, !value.isNullish else { return .null }
        guard let time = value.timestamp else {
            throw .location(code, "\(name) requires an argument of type Timestamp, found: \(value.typeName)")
        }
        return .int64(part(time))
    }

    private static func part(
        _ name: String, _ value: @escaping @Sendable (DateParts) -> BSONValue
    ) -> ExpressionOperator {
        ExpressionOperator(name, .dated) { operands throws(CommandError) in
            guard let date = operands[0], !date.isNullish, let zone = operands[1], !zone.isNullish else {
                return .null
            }
            guard zone.string != nil else {
                throw .location(
                    40533,
                    "\(name) requires a string for the timezone argument, but was given a \(zone.typeName) (\(zone.valueText))"
                )
            }
            let known = try DateOperand.zone(nil, zone) ?? .utc
            let ms = try DateOperand.date(date)
            return value(DateParts(ms, offset: known.offset(at: ms)))
        }
    }
}

extension DateParts {
    /// Week 0 is the part of the year before its first Sunday.
    var week: Int64 { (dayOfYear - (isoDayOfWeek % 7 + 1) + 7) / 7 }

    /// The document of `$dateToParts`.
    fileprivate func fields(isWeekly: Bool) -> BSONDocument {
        let date =
            isWeekly
            ? [("isoWeekYear", isoWeek.year), ("isoWeek", isoWeek.week), ("isoDayOfWeek", isoDayOfWeek)]
            : [("year", year), ("month", month), ("day", day)]
        let time = [("hour", hour), ("minute", minute), ("second", second), ("millisecond", millisecond)]
        return BSONDocument((date + time).map { ($0.0, .int32(Int32(clamping: $0.1))) })
    }
}
