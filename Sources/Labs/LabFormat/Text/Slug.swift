/// The default id of a step, derived from its heading.
package enum Slug {
    /// A regular expression for slugs. It accepts every character beyond ASCII.
    static let pattern = #"^[^\x00-/:-`{-\x7f]+(-[^\x00-/:-`{-\x7f]+)*$"#

    /// Letters and digits in lower case; everything between them is one dash.
    package static func of(_ title: String) -> String {
        title.lowercased().split { !$0.isLetter && !$0.isNumber }.joined(separator: "-")
    }
}
