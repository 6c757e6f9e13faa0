package import LabViews
package import Storage

extension Markup {
    /// A card with a heading.
    package static func box(_ title: String, id: String? = nil, _ content: Markup) -> Markup {
        "<section class=\"card box\"\(id.map { " id=\"\($0)\"" })><h2>\(title)</h2>\(content)</section>"
    }

    /// A table in a card, which scrolls on a narrow screen.
    package static func sheet(_ label: String, head: Markup, rows: [Markup]) -> Markup {
        """
        <div class="card sheet" role="region" aria-label="\(label)" tabindex="0">
          <table><thead><tr>\(head)</tr></thead><tbody>\(rows)</tbody></table>
        </div>
        """
    }

    /// Sends `do` with the raw value of `action`.
    package static func submit(_ action: some RawRepresentable<String>, _ title: String, style: String = "") -> Markup {
        "<button\(class: style) name=\"do\" value=\"\(action.rawValue)\">\(title)</button>"
    }

    package static func option(_ title: String, value: String, isSelected: Bool = false) -> Markup {
        "<option value=\"\(value)\"\(if: isSelected, " selected")>\(title)</option>"
    }

    package static func options(_ people: [Person]) -> [Markup] { people.map { option($0.name, value: String($0.id)) } }

    /// The field that `StaffRequest.name()` reads.
    package static func nameField(_ label: String = "Name", value: String) -> Markup {
        """
        <label class="field"><span>\(label)</span>
          <input name="name" value="\(value)" required maxlength="\(LearnerName.maxLength)" autocomplete="off">
        </label>
        """
    }

    /// A read-only text field. The page's script adds a button that copies it.
    package static func copyable(_ text: String, label: String) -> Markup {
        "<p class=\"copyable\"><input readonly value=\"\(text)\" aria-label=\"\(label)\" translate=\"no\"></p>"
    }
}
