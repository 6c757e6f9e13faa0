import LabViews

/// A page with one message, for what cannot be shown or done.
enum MessagePage {
    static func markup(_ text: String, title: String = "ShardLab") -> String {
        page(
            title,
            """
            <p class="lead" role="alert">\(text)</p>
            <p class="buttons"><a class="button main" href="/">All labs</a></p>
            """)
    }

    /// Offers to continue work that an earlier version recorded.
    static func replay(_ offer: String, at path: String) -> String {
        page(
            "Continue your work",
            """
            <p class="lead">\(offer)</p>
            <form class="buttons" method="post" action="\(path)">
              <button class="main" name="do" value="replay">Replay and continue</button>
              <a class="button" href="/">Not now</a>
            </form>
            """)
    }

    private static func page(_ title: String, _ content: Markup) -> String {
        SiteFrame.page(
            title, visitor: nil, style: "single", "<div class=\"dialog card\"><h1>\(title)</h1>\(content)</div>")
    }
}
