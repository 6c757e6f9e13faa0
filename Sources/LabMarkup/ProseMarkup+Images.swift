import LabFormat
import LabViews

extension ProseMarkup {
    /// An image is replaced by its description.
    func picture(_ description: [ProseText], destination: String, width: Int?) -> Markup { markup(description) }
}
