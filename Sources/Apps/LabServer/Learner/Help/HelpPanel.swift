import Classroom
import LabMarkup
import LabViews

/// A help request as the staff see it, with the form for a reply while it is open.
struct HelpPanel {
    let request: HelpRequest
    /// Nil while names are hidden.
    let name: String?
    let address: ClassAddress
    /// The redirect target after a reply. It must be a page of the class.
    let returnPath: String
    /// Set if the panel is shown on a page about another lab.
    var labTitle: String?
    /// The learner's own page has the inputs already, and needs no link to itself.
    var isOnLearnersPage = false

    private var id: String { "help-\(request.id)" }
    private var who: String { name ?? "A learner" }

    func markup() -> Markup {
        let place = [labTitle, "step\u{A0}\(request.step)"].compactMap(\.self).joined(separator: ", ")
        return """
            <section id="\(id)" class="card box help-panel" aria-labelledby="\(id)-head">
              <h2 id="\(id)-head"><span\(if: name != nil, " translate=\"no\"")>\(who)</span> <span
                class="dim">\(place)</span></h2>
              <p class="message" dir="auto"><q>\(request.text)</q></p>
              \(if: !isOnLearnersPage && !request.inputs.isEmpty, inputs)
              \(request.reply.map(outcome) ?? form)
            </section>
            """
    }

    private var inputs: Markup {
        let rows: [Markup] = request.inputs.map { "<li>\(Markup.typed($0))</li>" }
        return "<ol class=\"last-inputs\" role=\"list\" aria-label=\"Last inputs\" translate=\"no\">\(rows)</ol>"
    }

    private func outcome(_ reply: String) -> Markup {
        guard !reply.isEmpty else {
            return "<p class=\"outcome\"><span class=\"tag\">Closed without a reply</span></p>"
        }
        return "<p class=\"outcome message\"><span class=\"tag good\">Replied</span> <bdi>\(reply)</bdi></p>"
    }

    private var form: Markup {
        var page = LabAddress(lab: request.lab)
        page.review = ReviewAddress(classAddress: address, person: request.person, hidesName: name == nil)
        let link: Markup = "<a class=\"button small\" href=\"\(url: page.path())\">Open their page</a>"
        return """
            <form method="post" action="\(url: address.path("help/\(request.id)"))">
              <input type="hidden" name="return" value="\(returnPath)">
              <textarea id="\(id)-reply" name="text" rows="1" maxlength="\(HelpRequest.maxLength)" required dir="auto"
                aria-label="Reply to \(name ?? "this learner")" placeholder="Write a reply"></textarea>
              <p class="buttons">
                <button name="do" value="reply" class="small main">Reply</button>
                \(if: !isOnLearnersPage, link)
                <button name="do" value="close" class="small quiet" formnovalidate aria-label="Close without a reply"
                  title="Close without a reply">\(isOnLearnersPage ? "Close without a reply" : "Close")</button>
              </p>
            </form>
            """
    }
}
