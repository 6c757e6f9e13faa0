import HTTPTypes
package import Hummingbird
package import LTI
package import LabViews
import Logging

/// The pages between a platform and ShardLab. They have no navigation, because they may be in the platform's frame.
package enum LTIPage {
    package static func page(_ title: String, content: Markup) -> String {
        PageFrame.page(
            title, head: "<script type=\"module\" src=\"\(url: PageFiles.address("lti.js"))\"></script>",
            """
            <main id="content" class="single"><div class="dialog card lti"><h1>\(title)</h1>\(content)</div></main>
            """)
    }

    /// The page for a refused launch or registration. Also logs the reason.
    package static func refusal(_ error: LTIError, _ context: SiteContext, status: HTTPResponse.Status = .forbidden)
        -> Response
    {
        let isRegistration: Bool = context.endpointPath == ToolURLs.registrationPath
        let subject: String = isRegistration ? "registration" : "launch"
        context.logger.warning("LTI \(subject) refused: \(error.description)")
        let advice: String =
            isRegistration
            ? "Correct this and try again, or ask ShardLab's administrator for a new registration link."
            : "Go back to your course and open the link again. If this error persists, send it to your instructor."
        let content: Markup = "<p class=\"lead\" role=\"alert\">\(error.description)</p><p class=\"dim\">\(advice)</p>"
        return .page(page("The \(subject) was refused", content: content), status: status)
    }

    /// Browsers block cookies in the frames of other sites. The page may be in any frame: its links only start a login.
    package static func newWindow(login: String, inFrame: String) -> Response {
        let content: Markup = """
            <div id="before">
              <p class="lead">ShardLab runs in its own window. Your course stays open here.</p>
              <p class="buttons">
                <a class="button main" id="new-window" href="\(url: login)" target="_blank" rel="noopener">Open in a new window</a>
              </p>
              <details class="for-staff"><summary>For instructors</summary>
                <a id="this-frame" href="\(url: inFrame)">Choose labs for this course</a></details>
            </div>
            <p class="lead" id="after" role="status" hidden>ShardLab is open in another window. To open it again, reload
              this page.</p>
            """
        return Response.page(page("Open ShardLab", content: content)).allowing(frames: .any)
    }

    /// A page that reposts a launch from this site's own origin.
    package static func resending(_ fields: [(String, String)]) -> Response {
        let content: Markup = """
            <form method="post" action="\(url: ToolURLs.launchPath)" data-submit>
              \(fields.map { Markup.hidden($0.0, $0.1) })
              <p class="buttons"><button class="main">Continue</button></p>
            </form>
            """
        return .secretPage(page("Opening ShardLab", content: content))
    }
}

extension SiteContext {
    var isLTI: Bool { endpointPath?.hasPrefix("/lti/") ?? false }
}
