package import LabEngine
package import LabViews

extension ChangeTable {
    /// Each of the learner's changes beside the expected one, followed by the tables of the code's last value.
    package static func markup(_ changes: [ChangeTable], followedBy values: Markup) -> Markup {
        guard !changes.isEmpty else { return values }
        let pairs: [Markup] = changes.map {
            "<div>\($0.actual?.markup(title: $0.title))\($0.expected?.markup(title: $0.expectedTitle))</div>"
        }
        return "<div class=\"result-changes\">\(pairs)<div>\(values)</div></div>"
    }
}
