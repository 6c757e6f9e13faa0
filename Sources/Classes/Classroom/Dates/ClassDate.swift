import Foundation
import Wording

/// Reads, computes and shows deadlines in a time zone. Times are seconds since 1970.
package struct ClassDate {
    let zone: ZoneRules

    private static let weekdays = ["Sun", "Mon", "Tue", "Wed", "Thu", "Fri", "Sat"]
    private static let months = ["Jan", "Feb", "Mar", "Apr", "May", "Jun", "Jul", "Aug", "Sep", "Oct", "Nov", "Dec"]

    package init(timeZone: String) {
        zone = ZoneRules(named: timeZone) ?? ZoneRules(.gmt)
    }

    /// "10:41"
    package func time(_ seconds: Int64) -> String {
        let parts = components(seconds)
        return "\(Self.padded(parts.hour)):\(Self.padded(parts.minute))"
    }

    /// "Fri 2 Oct 2026, 18:00"
    package func text(_ seconds: Int64) -> String {
        let parts = components(seconds)
        let (weekday, month) = (Self.weekdays[(parts.weekday ?? 1) - 1], Self.months[(parts.month ?? 1) - 1])
        return "\(weekday) \(parts.day ?? 1) \(month) \(parts.year ?? 0), \(time(seconds))"
    }

    /// "10:41:07"
    package func exactTime(_ seconds: Int64) -> String { "\(time(seconds)):\(Self.padded(components(seconds).second))" }

    /// "2026-10-02"
    package func day(_ seconds: Int64) -> String { String(fieldValue(seconds).prefix { $0 != "T" }) }

    /// "2026-10-02T18:00", the value of a `datetime-local` field.
    package func fieldValue(_ seconds: Int64) -> String {
        let parts = components(seconds)
        return "\(parts.year ?? 0)-\(Self.padded(parts.month))-\(Self.padded(parts.day))T\(time(seconds))"
    }

    package func hasValidYear(_ seconds: Int64) -> Bool { Self.years.contains(components(seconds).year ?? 0) }

    private func components(_ seconds: Int64) -> DateComponents {
        LocalTime.components(seconds, offset: zone.offset(at: seconds))
    }

    private static func padded(_ number: Int?) -> String { Figure.padded(Int64(number ?? 0)) }
}
