package import Classroom
package import SystemIO

/// A deadline from the command line.
package struct DueDate: Sendable, Hashable, Codable {
    /// Seconds since 1970.
    package let seconds: Int64
    /// The time as it was understood, for the instructor to check.
    package let text: String

    package init(_ text: String, local: ZoneRules? = .local) throws(PlainError) {
        let reading: ClassDate.Reading
        do {
            reading = try ClassDate.read(text, in: local)
        } catch {
            throw PlainError("\"\(text)\" \(Self.explanation(of: error))")
        }
        seconds = reading.seconds
        let zone = reading.zoneName.map { "time zone \($0)" } ?? "local time zone \(local?.name ?? "")"
        self.text = "\(DateFormatting.wall(seconds)) (\(zone))"
    }

    private static func explanation(of problem: ClassDate.Problem) -> String {
        let advice = "Use \"2026-10-01 18:00\" or \"2026-10-01 18:00 +02:00\"."
        return switch problem {
        case .notADate: "is not a date that starts with the year. \(advice)"
        case .invalidDate: "is not a valid date. \(advice)"
        case .invalidTime: "has an invalid time. \(advice)"
        case .unknownZone: "has an unknown time zone. Use a name such as Europe/Berlin, or an offset such as +02:00."
        case .missingZone: "needs a time zone, because the variable TZ is not valid."
        case .skipped(let zone): "does not exist in \(zone), where the clocks go forward then. \(advice)"
        }
    }
}
