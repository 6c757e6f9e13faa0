import CloudPlatform
import SimKernel

/// Formats the learners' wall time as a date.
package enum DateFormatting {
    /// Seconds since 1970, in universal time.
    package static func wall(_ seconds: Int64) -> String {
        let (ms, overflow) = seconds.multipliedReportingOverflow(by: 1_000)
        return overflow ? "\(seconds) s" : CalendarText.text(VirtualDate.time(ms: ms)) + " UTC"
    }
}
