import LabViews

/// The link that opens a learner's work in any browser.
struct PersonalLink: Sendable {
    let host: String
    let path: String

    /// The page's script adds a Copy button, and corrects the origin to the one that the browser uses.
    func markup() -> Markup {
        """
        <p class="own">
          This link opens your work in any browser. Save it, and keep it private:
          <a href="\(path)" id="own-link">http://\(host)\(path)</a>
        </p>
        """
    }
}
