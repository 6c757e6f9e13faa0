import LabViews
import Wording

/// The time that is left in an exam. The page's script counts it down, but only the server's clock decides.
enum Countdown {
    /// The route that returns the seconds that are left.
    static let part = "time"

    static func minutes(_ seconds: Int64) -> String {
        seconds < 60 ? "less than a minute" : counted(seconds / 60, "minute")
    }

    /// - Parameter source: The path of the route.
    static func markup(seconds: Int64, source: String) -> Markup {
        """
        <span id="countdown" role="timer" data-url="\(url: source)" data-seconds="\(seconds)">\(minutes(seconds)) left</span>
        """
    }
}
