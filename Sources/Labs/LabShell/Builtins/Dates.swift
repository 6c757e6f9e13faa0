import BSON
import QueryLanguage
import ShellSyntax
import Signatures

extension Machine {
    func receiverDate(_ call: Call) -> Double {
        if case .object(let reference) = call.receiver, case .date(let milliseconds) = state.heap[reference] {
            return milliseconds
        }
        return .nan
    }

    /// `new Date(...)`: now, a number of milliseconds, a text, another date, or calendar fields in UTC.
    mutating func makeDate(_ arguments: [Value], at span: SourceSpan) throws(Interruption) -> Value {
        switch arguments.count {
        case 0: return try object(.date(Double(world.date)))
        case 1:
            if case .string(let text) = arguments[0] {
                return try object(.date(date(text, or: DateParser.javaScript)))
            }
            let number = try number(of: arguments[0])
            return try object(.date(number.magnitude <= DateParts.limit ? number.rounded(.towardZero) : .nan))
        default: return try object(.date(try utc(arguments)))
        }
    }

    /// Reads extended ISO 8601, or else another format; NaN for an invalid date.
    fileprivate func date(_ text: String, or parse: (String) -> Double?) -> Double {
        if let milliseconds = CalendarTime.milliseconds(text) { return Double(milliseconds) }
        return (text.utf8.count <= DateParser.maxBytes ? parse(text) : nil) ?? .nan
    }

    fileprivate mutating func utc(_ arguments: [Value]) throws(Interruption) -> Double {
        var fields: [Double] = [1970, 0, 1, 0, 0, 0, 0]
        for (index, argument) in arguments.prefix(7).enumerated() {
            fields[index] = try number(of: argument).rounded(.towardZero)
        }
        return Self.milliseconds(fields)
    }

    /// Milliseconds since 1970 of year, month from 0, day, hour, minute, second and millisecond in UTC, each of which may
    /// exceed its range; NaN for an invalid date.
    static func milliseconds(_ fields: [Double]) -> Double {
        guard fields.prefix(2).allSatisfy({ $0.magnitude < 1e9 }) else { return .nan }
        let months = Int64(fields[0]) * 12 + Int64(fields[1])
        let year = (months - ((months % 12) + 12) % 12) / 12
        let day = CalendarTime.day(year: year, month: ((months % 12) + 12) % 12 + 1, day: 1)
        let milliseconds =
            (Double(day) + fields[2] - 1) * 86_400_000 + fields[3] * 3_600_000 + fields[4] * 60_000 + fields[5] * 1000
            + fields[6]
        return milliseconds.magnitude <= DateParts.limit ? milliseconds : .nan
    }
}

private func field(_ name: String, _ summary: String, _ part: @escaping @Sendable (DateParts) -> Int64) -> [Method] {
    ["get", "getUTC"].map { prefix in
        Method(prefix + name, [], .computes, summary) { machine, call in
            .number(DateParts(machine.receiverDate(call)).map { Double(part($0)) } ?? .nan)
        }
    }
}

private let dateFields: [Method] =
    field("FullYear", "The year, in UTC.") { $0.year } + field("Month", "The month from 0, in UTC.") { $0.month - 1 }
    + field("Date", "The day of the month, in UTC.") { $0.day }
    + field("Day", "The weekday, Sunday is 0, in UTC.") { $0.weekday }
    + field("Hours", "The hour, in UTC.") { $0.hour } + field("Minutes", "The minute.") { $0.minute }
    + field("Seconds", "The second.") { $0.second } + field("Milliseconds", "The millisecond.") { $0.millisecond }

let dateTable = MemberTable(
    "date", "Dates, always in UTC",
    [
        Method("getTime", [], .computes, "Milliseconds since 1970.") { machine, call in
            .number(machine.receiverDate(call))
        },
        Method("valueOf", [], .computes, "Milliseconds since 1970.") { machine, call in
            .number(machine.receiverDate(call))
        },
        Method("toISOString", [], .computes, "As 2026-01-01T00:00:00.000Z.") { machine, call in
            guard let text = DateString.iso(machine.receiverDate(call)) else {
                throw Interruption.error(ShellError("RangeError", "Invalid time value.", at: call.span))
            }
            return .string(text)
        },
        Method("toJSON", [], .computes, "An ISO string such as 2026-01-01T00:00:00.000Z, or null.") { machine, call in
            DateString.iso(machine.receiverDate(call)).map { .string($0) } ?? .null
        },
        Method("toString", [], .computes, "As text.") { machine, call in
            .string(DateString.long(machine.receiverDate(call)))
        },
    ] + dateFields + dateSetters + dateTexts)

let dateNamespace = MemberTable(
    "Date", "Dates; now is the sandbox's virtual time",
    constructor: Method("Date", [.rest("fields")], .computes, "Without new: the time as text.", example: "new Date()") {
        machine, _ in .string(DateString.long(Double(machine.world.date)))
    },
    [
        Method("now", [], .reads, "The virtual time in milliseconds since 1970.") { machine, _ in
            .number(Double(machine.world.date))
        },
        Method("parse", [.any("text")], .computes, "A date's milliseconds since 1970.") { machine, call in
            let text = try machine.text(of: call[0], at: call.span)
            return .number(machine.date(text, or: DateParser.javaScript))
        },
        Method(
            "UTC", [.any("year"), .rest("fields")], .computes,
            "Milliseconds since 1970 for a given year, month, day and time."
        ) { machine, call in .number(try machine.utc(call.arguments))
        },
    ])

let isoDateNamespace = MemberTable(
    "ISODate", "Dates as mongosh writes them",
    constructor: Method(
        "ISODate", [.any("text").optional], .computes, "A date.", example: "ISODate(\"2026-01-01T00:00:00Z\")"
    ) { machine, call in
        guard case .string(let text) = call[0] else {
            return try machine.makeDate(call[0].isNullish ? [] : [call[0]], at: call.span)
        }
        let milliseconds: Double = machine.date(text, or: DateParser.isoDate)
        guard !milliseconds.isNaN else {
            throw Interruption.error(
                ShellError(
                    "", "\(StringLiteral.quoted(text)) is not a valid ISODate.", at: call.span,
                    remedy: "For example: ISODate(\"2026-01-01T00:00:00Z\")."))
        }
        return try machine.object(.date(milliseconds))
    }, [])
