import Classroom
import HTTPTypes
import LabServer
import LabViews

/// A date and time in the class's time zone.
enum DeadlineField {
    static func markup(name: String, value: String, label: String) -> Markup {
        """
        <input type="datetime-local" name="\(name)" value="\(value)" aria-label="\(label)"
          min="\(ClassDate.years.lowerBound)-01-01T00:00" max="\(ClassDate.years.upperBound)-12-31T23:59">
        """
    }

    /// Nil if the field is empty.
    ///
    /// - Parameters:
    ///   - subject: Starts the message, such as "The new deadline".
    ///   - stored: It is returned if the field still shows it, because a field has no seconds.
    static func seconds(_ name: String, in request: ClassRequest, subject: String, was stored: Int64? = nil)
        throws(SiteError) -> Int64?
    {
        guard let text = request.fields[name], !text.isEmpty else { return nil }
        if text == stored.map(request.dates.fieldValue) { return stored }
        do {
            return try request.dates.seconds(fieldValue: text)
        } catch .skipped {
            throw SiteError(.badRequest, request.dates.skippedMessage(subject: subject))
        } catch {
            throw SiteError(.badRequest, "\(subject) is not a valid date and time. Use the form 2026-10-02 18:00.")
        }
    }
}
