import LabViews

/// The link that opens a person's work in any browser. A page that shows it must be sent as `Response.secretPage`.
struct PersonalLink: Sendable {
    private let path: String
    private let url: String

    static let route = "/me/:token"

    init(token: String, _ context: SiteContext) {
        path = "/me/\(token)"
        url = context.absoluteURL(path)
    }

    /// The page's script adds a Copy button, and corrects the origin to the one that the browser uses.
    var markup: Markup {
        """
        <a href="\(url: path)" id="own-link" translate="no">\(url)</a>\
        <script type="module" src="\(url: PageFiles.address("personal-link.js"))"></script>
        """
    }

    var card: Markup {
        """
        <p class="own card" id="personal-link">
          <span>This link opens your work in any browser. Save it, and keep it private:</span>\(markup)
        </p>
        """
    }
}

extension SiteContext {
    /// Nil unless this browser's session has created one: only hashes are stored.
    var personalLink: PersonalLink? { knownAccount?.link.map { PersonalLink(token: $0, self) } }
}
