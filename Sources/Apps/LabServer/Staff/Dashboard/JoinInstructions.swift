import Classroom
import LabViews
import Wording

/// How learners get into a class: on the projector, and on the dashboard until somebody has joined.
struct JoinInstructions {
    let membership: Membership
    /// The absolute address of the form for a join code.
    let url: String

    private var labClass: LabClass { membership.labClass }
    private var address: ClassAddress { ClassAddress(labClass) }

    func welcome() -> Markup {
        let roster: Markup = "<a class=\"button\" href=\"\(url: address.path("people"))\">Upload a roster</a>"
        let buttons: Markup = """
            <p class="buttons">
              <a class="button main" href="\(url: address.path("projector"))">Show on the projector</a>
              \(if: membership.role >= .instructor, roster)
            </p>
            """
        let invitation: Markup = "<p>Give your learners the address and the code. They appear here as they join.</p>"
        let isOpen = labClass.admission != .closed
        return """
            <section class="card welcome" id="welcome">
              <h1>Nobody has joined yet</h1>
              \(isOpen ? "\(invitation)\(steps)\(buttons)" : closed())
            </section>
            """
    }

    func projector(joined: Int, live: LiveRegion) -> String {
        // The screen is probably still projected when this link is followed.
        let back = DashboardAddress(classAddress: address, hidesNames: true).path
        let count: Markup =
            joined == 0
            ? "Nobody has joined yet" : "<b>\(joined)</b> \(inflected("has", for: joined, plural: "have")) joined"
        let content: Markup = """
            <h1>\(labClass.name)</h1>
            \(labClass.admission == .closed ? closed(HiddenNames.query) : steps)
            <p class="joined" id="joined" role="status">\(count)</p>
            <nav class="buttons" aria-label="Projector">
              <a class="button" href="\(url: back)">Dashboard, without names</a>\(live.controls)
            </nav>
            """
        return PageFrame.page(
            "Join \(labClass.name)", style: "class projector",
            head: """
                <link rel="stylesheet" href="\(url: PageFiles.address("class.css"))">
                <script type="module" src="\(url: PageFiles.address(LiveRegion.script))"></script>
                """,
            "<main id=\"content\">\(live.markup(content))</main>")
    }

    /// Only `https://` is omitted: browsers add it themselves, but may not fall back to `http://`.
    private var steps: Markup {
        let shown = String(url.trimmingPrefix("https://"))
        return """
            <dl class="join-steps">
              <div><dt>Go to</dt><dd\(class: shown.count > 32 ? "address long-address" : "address") translate="no">\(shown)</dd></div>
              <div><dt>Enter the code</dt><dd class="code" translate="no">\(labClass.code.description)</dd></div>
            </dl>
            """
    }

    private func closed(_ query: [(String, String)] = []) -> Markup {
        let remedy: Markup =
            membership.role >= .instructor
            ? "Open it in <a href=\"\(url: address.path("settings", query))\">Settings</a>."
            : "An instructor can open it."
        return "<p class=\"closed\">Joining is closed. \(remedy)</p>"
    }
}
