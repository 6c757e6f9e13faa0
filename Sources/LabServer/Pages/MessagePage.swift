import LabViews

/// A page with one message, for what cannot be shown or done.
enum MessagePage {
    static func markup(_ text: String) -> String {
        PageFrame.page(
            "ShardLab",
            """
            <main id="content">
              <h1>ShardLab</h1>
              <p role="alert">\(text)</p>
              <p><a href="/">All labs</a></p>
            </main>
            """)
    }

    /// Offers to continue work that an earlier version recorded.
    static func replay(_ offer: String, at path: String) -> String {
        PageFrame.page(
            "Continue your work",
            """
            <main id="content">
              <h1>Continue your work</h1>
              <p>\(offer)</p>
              <form method="post" action="\(path)"><button name="do" value="replay">Replay and continue</button></form>
              <p><a href="/">Not now</a></p>
            </main>
            """)
    }
}
