/// The sandbox's wall clock: virtual time 0 is 2026-01-01T00:00:00Z.
@usableFromInline
package enum VirtualDate {
    /// Seconds from 1970 to virtual time 0.
    @inlinable package static var epochSeconds: Int64 { 1_767_225_600 }

    package static var epochMs: Int64 { epochSeconds * 1_000 }

    /// Milliseconds since 1970.
    package static func ms(_ time: Micros) -> Int64 { epochMs &+ time / 1_000 }

    /// Seconds since 1970.
    package static func seconds(_ time: Micros) -> Int64 { epochSeconds &+ time / 1_000_000 }

    /// The first microsecond with this date; negative before the sandbox began. Saturates.
    package static func time(ms: Int64) -> Micros {
        let (since, overflow) = ms.subtractingReportingOverflow(epochMs)
        return overflow ? (ms < 0 ? .min : .max) : .milliseconds(since)
    }
}
