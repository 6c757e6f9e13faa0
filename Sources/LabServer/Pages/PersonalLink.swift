import LabViews

/// The link that opens a learner's work in any browser. A page that shows it must be sent as `Response.secretPage`.
struct PersonalLink: Sendable {
    let host: String
    let path: String

    /// The page's script adds a Copy button, and corrects the origin to the one that the browser uses.
    func markup() -> Markup {
        """
        <p class="own card" id="personal-link">
          <span>This link opens your work in any browser. Save it, and keep it private:</span>
          <a href="\(path)" id="own-link">http://\(host)\(path)</a>
        </p>
        """
    }
}
