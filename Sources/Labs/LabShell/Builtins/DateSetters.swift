import QueryLanguage
import Signatures

extension Machine {
    /// Sets calendar fields of the date from position `first` on; returns its milliseconds since 1970.
    fileprivate mutating func setDate(_ call: Call, from first: Int) throws(Interruption) -> Value {
        guard case .object(let reference) = call.receiver else { return .undefined }
        try checkChange(of: call.receiver, at: call.span)
        var given: [Double] = []
        for argument in call.arguments { given.append(try number(of: argument).rounded(.towardZero)) }
        // Setting the year of an invalid date starts from 1970-01-01. The other fields leave it invalid.
        let parts = DateParts(receiverDate(call)) ?? (first == 0 ? DateParts(0.0) : nil)
        var milliseconds = Double.nan
        if let parts {
            var fields = [
                parts.year, parts.month - 1, parts.day, parts.hour, parts.minute, parts.second, parts.millisecond,
            ].map(Double.init)
            fields.replaceSubrange(
                first..<min(first + given.count, fields.count), with: given.prefix(fields.count - first))
            milliseconds = Self.milliseconds(fields)
        }
        state.heap[reference] = .date(milliseconds)
        return .number(milliseconds)
    }
}

private let fields = ["year", "month", "day", "hours", "minutes", "seconds", "milliseconds"]

/// Builds a setter such as `setHours(hours[, minutes[, ...]])` and its UTC variant.
private func setter(_ name: String, _ range: Range<Int>, _ summary: String) -> [Method] {
    let parameters = fields[range].enumerated().map {
        $0.offset == 0 ? Parameter.any($0.element) : .any($0.element).optional
    }
    return ["set", "setUTC"].map { prefix in
        Method(prefix + name, parameters, .computes, summary) { machine, call in
            try machine.setDate(call, from: range.lowerBound)
        }
    }
}

let dateSetters: [Method] =
    setter("FullYear", 0..<3, "Sets the year.") + setter("Month", 1..<3, "Sets the month, from 0.")
    + setter("Date", 2..<3, "Sets the day of the month; 0 is the last day of the month before.")
    + setter("Hours", 3..<7, "Sets the hour.") + setter("Minutes", 4..<7, "Sets the minute.")
    + setter("Seconds", 5..<7, "Sets the second.") + setter("Milliseconds", 6..<7, "Sets the millisecond.") + [
        Method("setTime", [.any("milliseconds")], .computes, "Sets the date to milliseconds since 1970.") {
            machine, call in
            try machine.checkChange(of: call.receiver, at: call.span)
            let date = try machine.makeDate([.number(try machine.number(of: call[0]))], at: call.span)
            guard case .object(let reference) = call.receiver, case .object(let made) = date else { return .undefined }
            machine.state.heap[reference] = machine.state.heap[made]
            return .number(machine.receiverDate(call))
        }
    ]

private func text(_ name: String, _ summary: String, _ text: @escaping @Sendable (Double) -> String) -> Method {
    Method(name, [], .computes, summary) { machine, call in
        guard call.count == 0 || call[0].isNullish || machine.string(call[0]) == "en-US" else {
            throw Interruption.error(
                ShellError("RangeError", "Only the en-US locale is supported.", at: call.span, remedy: "Remove it."))
        }
        return .string(text(machine.receiverDate(call)))
    }
}

let dateTexts: [Method] = [
    text("toDateString", "The date, such as Thu Jan 01 2026.", DateString.day),
    text("toTimeString", "The time of day with the zone.", DateString.time),
    text("toUTCString", "The date and time, such as Thu, 01 Jan 2026 00:00:00 GMT.", DateString.utc),
    text("toLocaleString", "As 1/1/2026, 1:00:00 PM.") { DateString.local($0, hasDay: true, hasTime: true) },
    text("toLocaleDateString", "As 1/1/2026.") { DateString.local($0, hasDay: true, hasTime: false) },
    text("toLocaleTimeString", "As 1:00:00 PM.") { DateString.local($0, hasDay: false, hasTime: true) },
    Method("getTimezoneOffset", [], .computes, "0, as dates are in UTC.") { machine, call in
        .number(machine.receiverDate(call).isNaN ? .nan : 0)
    },
]
