package import Hummingbird
package import LabViews

/// Asks before a change that cannot be undone. Its button sends the form again, with `isConfirmed` set.
package struct Confirmation {
    /// A question, such as "Remove the roster?"
    package let title: String
    /// What will happen. It is inside the form, so it can have inputs.
    let details: Markup
    let button: String
    /// Where the form is sent.
    let action: String
    var fields: [(name: String, value: String)]
    /// Where Cancel leads; by default to `action`.
    var back: String?
    package var isDangerous: Bool
    /// False for a question whose answer leads to the actual confirmation.
    let confirms: Bool

    package static let field = "confirmed"

    package init(
        title: String, details: Markup, button: String, action: String, fields: [(name: String, value: String)] = [],
        back: String? = nil, isDangerous: Bool = true, confirms: Bool = true
    ) {
        (self.title, self.details, self.button, self.action) = (title, details, button, action)
        (self.fields, self.back, self.isDangerous) = (fields, back, isDangerous)
        self.confirms = confirms
    }

    package var markup: Markup {
        let hidden: [Markup] = (fields + (confirms ? [(Self.field, "1")] : [])).map { .hidden($0.name, $0.value) }
        return """
            <form class="confirmation card" method="post" action="\(url: action)">
              <h1>\(title)</h1>
              \(details)
              \(hidden)
              <p class="buttons"><button class="main\(if: isDangerous, " danger")">\(button)</button>
                <a class="button" href="\(url: back ?? action)">Cancel</a></p>
            </form>
            """
    }
}

extension FormFields {
    package var isConfirmed: Bool { self[Confirmation.field] == "1" }
}

extension ClassFrame {
    package func ask(_ confirmation: Confirmation) -> Response { .page(page(confirmation.title, confirmation.markup)) }
}

extension Markup {
    package static func hidden(_ name: String, _ value: String) -> Markup {
        "<input type=\"hidden\" name=\"\(name)\" value=\"\(value)\">"
    }
}
