import Classroom
import LabFormat
package import LabViews

/// A page with one message, for what cannot be shown or done.
package enum MessagePage {
    package static func markup(_ text: String, title: String = "ShardLab", unsaved: Markup? = nil) -> String {
        page(
            title,
            """
            <p class="lead" role="alert">\(text)</p>\(unsaved)
            <p class="buttons"><a class="button main" href="\(url: "/")">All labs</a></p>
            """)
    }

    /// A form gets no retry link, which would lose the entered data. Reloading the page resubmits it.
    static func unavailable(_ text: String, isForm: Bool, unsaved: Markup? = nil) -> String {
        let retry: Markup =
            isForm
            ? "<p>Reload this page to resubmit what you entered.</p>"
            : "<p class=\"buttons\"><a class=\"button main\" href=\"\">Try again</a></p>"
        return page("Temporarily unavailable", "<p class=\"lead\" role=\"alert\">\(text)</p>\(retry)\(unsaved)")
    }

    /// Asks in which class to open a lab. `part` is a page below the lab's.
    static func classChoice(_ classes: [LabClass], for address: LabAddress, part: String) -> String {
        let links: [Markup] = classes.map { labClass in
            var target: LabAddress = address
            target.classID = labClass.id
            return "<a class=\"button\" href=\"\(url: target.path(part))\"><bdi>\(labClass.name)</bdi></a>"
        }
        return page(
            "Choose a class",
            """
            <p class="lead">Several of your classes have this lab. Your work counts only in the one that you choose.</p>
            <div class="choices">\(links)</div>
            """)
    }

    static let crashes = "The simulator crashes on the saved inputs of this attempt. Please tell your instructor."
    static let tooLarge = "This attempt is too large for the server to open right now. Try again later."

    /// For an attempt that cannot be opened. The form has no page version, because that comes from the attempt.
    static func startOver(_ problem: String, at address: LabAddress) -> String {
        let isKept = !address.isSandbox && address.mode != .demo
        return page(
            "This attempt cannot be opened",
            """
            <p class="lead" role="alert">\(problem)\(if: isKept, " If you start over, its points stay saved.")</p>
            <form class="buttons" method="post" action="\(url: address.path())">
              <button class="main" name="do" value="again">Start over</button>
              <a class="button" href="\(url: address.path())">Try again</a>
              <a class="button" href="\(url: "/")">All labs</a>
            </form>
            """)
    }

    static func page(_ title: String, _ content: Markup) -> String {
        SiteFrame.page(
            title, visitor: nil, style: "single", "<div class=\"dialog card\"><h1>\(title)</h1>\(content)</div>")
    }
}
