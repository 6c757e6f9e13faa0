import Classroom
import LabViews
import Storage

/// A person's name, classes and personal link, and the confirmations for signing out, switching and replacing links.
struct AccountPage {
    private typealias Action = AccountRoutes.Action

    private let visitor: Visitor
    private let memberships: [Membership]
    private let link: PersonalLink?

    init(_ context: SiteContext) throws {
        (visitor, memberships, link) = (try context.visitor, try context.account.memberships, context.personalLink)
    }

    private static let returnByPlatform = "To come back, open a lab from your learning platform."

    private var hasPlatform: Bool { memberships.contains(where: \.hasLaunched) }

    func markup(notice: Notice?) -> String {
        SiteFrame.page(
            "Your account", visitor: visitor, style: "account-page",
            """
            <div class="title-row">
              <h1>Your account</h1>
              <p class="buttons">
                <a class="button" href="\(url: "/")">All labs</a><a class="button" href="\(url: AccountRoutes.signOutPath)">Sign out</a>
              </p>
            </div>
            \(notice?.markup)\(personalLink)\(name)\(classes)
            """)
    }

    private var personalLink: Markup {
        let create: Markup = """
            <p class="note">Links that you saved earlier still work, but cannot be shown again.</p>
            """
        return """
            <section class="panel card" id="personal-link">
              <h2>Personal link</h2>
              <p>Your link signs you in on any device. Save it, and keep it private: there is no password.</p>
              \(link.map { "<p class=\"own\">\($0.markup)</p>" } ?? create)
              <form class="buttons" method="post" action="\(url: AccountRoutes.path)">
                \(if: link == nil, Markup.submit(Action.link, "Create a personal link", style: "main"))
                \(Markup.submit(Action.replaceLinks, "Replace all links"))
                \(Markup.submit(Action.signOutEverywhere, "Sign out everywhere"))
              </form>
            </section>
            """
    }

    private var name: Markup {
        """
        <section class="panel card">
          <h2><label for="name">Name</label></h2>
          <form class="join" method="post" action="\(url: AccountRoutes.path)">
            <input id="name" name="name" value="\(visitor.person.name)" autocomplete="name" required
              maxlength="\(LearnerName.maxLength)" aria-describedby="why">
            \(Markup.submit(Action.rename, "Change name"))
          </form>
          <p class="note" id="why">It appears on the dashboard and in the grades. Your work stays with you.</p>
        </section>
        """
    }

    private var classes: Markup {
        let rows = memberships.map { membership -> Markup in
            let (labClass, role) = (membership.labClass, membership.role)
            let link: Markup = "<a href=\"\(url: ClassAddress(labClass).path())\">\(labClass.name)</a>"
            return
                "<li>\(role == .learner ? .text(labClass.name) : link)<span class=\"tag\">\(role.rawValue)</span></li>"
        }
        let list: Markup = "<ul class=\"memberships\" role=\"list\">\(rows)</ul>"
        return """
            <section class="panel card">
              <h2>Classes</h2>
              \(rows.isEmpty ? "<p>You are not in a class.</p>" : list)
              \(if: !visitor.person.isAdministrator, "<a class=\"button\" href=\"\(url: JoinRoutes.path)\">Join a class</a>")
            </section>
            """
    }

    /// It does not show the link, because often it is the next user of the computer who opens this page.
    private var returnAdvice: Markup {
        let byLink: Markup = """
            To come back you need your personal link, so <a href="\(url: AccountRoutes.path)#personal-link">save it first</a>.
            """
        return hasPlatform ? "\(Self.returnByPlatform)" : byLink
    }

    /// The form is sent to the link that was opened.
    static func invitation(for person: Person) -> String {
        MessagePage.page(
            "Sign in",
            """
            <p class="lead">This link is for <b translate="no">\(person.name)</b>, and works once. After signing in, you
              get a personal link to keep.</p>
            <form class="buttons" method="post"><button class="main">Sign in</button></form>
            """)
    }

    /// The form is sent to the link that was opened.
    func askToSwitch(to person: Person) -> String {
        MessagePage.page(
            "Switch accounts?",
            """
            <p class="lead">You are signed in as <b translate="no">\(visitor.person.name)</b>, but this link belongs
              to <b translate="no">\(person.name)</b>. If you switch, your work from now on is saved in that
              account. \(returnAdvice)</p>
            <form class="buttons" method="post">
              <a class="button main" href="\(url: "/")">Stay signed in</a>
              <button>Switch to \(person.name)</button>
            </form>
            """)
    }

    func signOut(next: ReturnPath?) -> String {
        MessagePage.page(
            "Sign out?",
            """
            <p class="lead">You are signed in as <b translate="no">\(visitor.person.name)</b>. All work is saved. \(returnAdvice)</p>
            <form class="buttons" method="post" action="\(url: AccountRoutes.signOutPath)">
              \(next.hiddenField)
              <button class="main">Sign out</button>
              <a class="button" href="\(url: "/")">Cancel</a>
            </form>
            """)
    }

    func askToReplaceLinks() -> String {
        confirmation(
            "Replace all links", .replaceLinks,
            "Your earlier links will stop working, and all other browsers will be signed out. "
                + "You will get a new link and keep your work.")
    }

    func askToSignOutEverywhere() -> String {
        confirmation(
            "Sign out everywhere", .signOutEverywhere,
            "All browsers will be signed out, including this one. "
                + (hasPlatform ? Self.returnByPlatform : "To come back you need your personal link."))
    }

    private func confirmation(_ label: String, _ action: Action, _ consequence: String) -> String {
        MessagePage.page(
            "\(label)?",
            """
            <p class="lead">\(consequence)</p>
            <form class="buttons" method="post" action="\(url: AccountRoutes.path)">
              \(Markup.hidden(Confirmation.field, "1"))
              \(Markup.submit(action, label, style: "main"))
              <a class="button" href="\(url: AccountRoutes.path)">Cancel</a>
            </form>
            """)
    }
}
