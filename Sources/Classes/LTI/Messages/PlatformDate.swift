import Foundation
import SystemIO

/// A date as a platform sends it.
enum PlatformDate {
    /// The custom parameters of a launch, and the variables that a platform replaces with a due date. The standard has
    /// one for the person; Canvas puts the person's date into the general one.
    static let parameter = "due"
    static let variable: JSON = "$ResourceLink.submission.endDateTime"
    static let userParameter = "user_due"
    static let userVariable: JSON = "$ResourceLink.submission.user.endDateTime"

    /// The years 2000 to 2099.
    private static let plausible: Range<Int64> = 946_684_800..<4_102_444_800

    /// Nil unless the text is an ISO 8601 time with a zone. A platform that has no date leaves the variable as it is.
    static func seconds(_ text: String) -> Int64? {
        guard text.utf8.count <= 40,
            let match = text.wholeMatch(of: #/([0-9-]{10}T[0-9:]{8})(?:\.[0-9]+)?(?:Z|([+-])([0-9]{2}):?([0-9]{2}))/#),
            let date = try? Date("\(match.1)Z", strategy: .iso8601)
        else { return nil }
        let offset: Int64 = (match.3.flatMap { Int64($0) } ?? 0) * 3_600 + (match.4.flatMap { Int64($0) } ?? 0) * 60
        let seconds = Int64(date.timeIntervalSince1970) + (match.2 == "-" ? offset : -offset)
        return plausible.contains(seconds) ? seconds : nil
    }
}
