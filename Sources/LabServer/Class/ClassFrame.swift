import Classroom
import HTTPTypes
import LabViews

/// What the staff's pages of a class have in common: its name, the tabs and the join code.
struct ClassFrame {
    /// The raw value is the part of the path.
    enum Tab: String, CaseIterable {
        case live = ""
        case gradebook, people, labs, settings

        fileprivate var title: String {
            switch self {
            case .live: "Live"
            case .gradebook: "Gradebook"
            case .people: "People"
            case .labs: "Labs and deadlines"
            case .settings: "Settings"
            }
        }
    }

    let membership: Membership
    let tab: Tab

    private var labClass: LabClass { membership.labClass }
    private var address: ClassAddress { ClassAddress(labClass) }

    /// - Parameter script: The name of a module in `PageFiles`.
    func page(_ title: String, script: String? = nil, _ content: Markup) -> String {
        let module: Markup? = script.map { "<script type=\"module\" src=\"\(PageFiles.address($0))\"></script>" }
        return PageFrame.page(
            "\(title) - \(labClass.name)", style: "class",
            head: "<link rel=\"stylesheet\" href=\"\(PageFiles.address("class.css"))\">\(module)",
            """
            <header class="bar">
              \(Logo.markup(showsName: false))
              <a class="class-name" href="/classes" title="All classes">\(labClass.name)</a>
              <nav class="tabs" aria-label="Class">\(Tab.allCases.filter(isAllowed).map(link))</nav>
              \(joining)
            </header>
            <main id="content">\(content)</main>
            """)
    }

    private func isAllowed(_ tab: Tab) -> Bool {
        let path = "/classes/{class}" + (tab == .live ? "" : "/\(tab.rawValue)")
        guard case .member(let role)? = RouteTable.audience(.get, path) else { return false }
        return membership.role >= role
    }

    private func link(_ tab: Tab) -> Markup {
        "<a href=\"\(address.path(tab.rawValue))\"\(if: tab == self.tab, " aria-current=\"page\"")>\(tab.title)</a>"
    }

    private var joining: Markup {
        guard labClass.admission != .closed else { return "<p class=\"facts end\">Joining is closed</p>" }
        return """
            <p class="facts end">Join code <b class="join-code" translate="no">\(labClass.code.description)</b></p>
            <a class="button small" href="\(address.path("projector"))">Show on the projector</a>
            """
    }
}
