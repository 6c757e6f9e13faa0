import Classroom
import LabViews

/// A learner's request on the lab's page, and later the reply to it.
struct HelpCard {
    let request: HelpRequest?
    let address: LabAddress

    /// Empty without a request. The page's script polls while the card has `data-source`.
    func markup() -> Markup {
        guard let request else { return "" }
        let path = address.path(HelpRoutes.part)
        let (title, action, label): (String, HelpRoutes.Action, String) =
            switch request.reply {
            case nil: ("Waiting for a reply", .withdraw, "Withdraw")
            case "": ("Your request was closed", .dismiss, "Dismiss")
            default: ("Reply from your instructor", .dismiss, "Dismiss")
            }
        let reply = request.reply ?? ""
        return """
            <section class="help-card\(if: !reply.isEmpty, " answered")" aria-labelledby="help-head" tabindex="0"
              \(if: request.isOpen, " data-source=\"\(url: path)\"")>
              <header>
                <h2 id="help-head">\(title)</h2>
                <form method="post" action="\(url: path)" data-help>
                  <input type="hidden" name="request" value="\(request.id)">
                  <button name="do" value="\(action.rawValue)" class="small quiet">\(label)</button>
                </form>
              </header>
              \(if: !reply.isEmpty, "<p class=\"message\" dir=\"auto\">\(reply)</p>")
              <p class="asked">You asked: <q dir="auto">\(request.text)</q></p>
            </section>
            """
    }
}
