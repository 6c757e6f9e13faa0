import LabViews

extension Markup {
    /// A command or a printed value.
    static func highlighted(_ text: String) -> Markup { .text(text) }
}
