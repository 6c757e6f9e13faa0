import HTTPTypes
import LabServer
import LabViews

/// The field that says how much later the dates of a copy are.
enum MovedDays {
    /// 52 weeks, which keeps the days of the week.
    private static let defaultDays = 364
    private static let maxDays = 3_660

    static func field(sent: FormFields?) -> Markup {
        """
        <label class="field"><span>Move all dates by <span class="dim">days</span></span>
          <input type="number" name="days" value="\(sent?["days"] ?? String(defaultDays))" required>
        </label>
        """
    }

    static func value(in fields: FormFields) throws -> Int {
        guard let days = fields.number("days"), (-maxDays...maxDays).contains(days) else {
            throw SiteError(.badRequest, "Enter a whole number of days, up to \(maxDays).")
        }
        return days
    }
}
