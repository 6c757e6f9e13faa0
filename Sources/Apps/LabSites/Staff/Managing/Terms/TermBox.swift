import Classroom
import LabServer
import LabViews
import Storage

/// The forms that end a class, reopen it, and copy it for another term.
struct TermBox {
    private typealias Action = SettingsForm.Action

    let request: ClassRequest

    private var path: String { request.address.path("settings") }

    func markup() throws -> Markup {
        let (text, button): (String, Markup) =
            request.labClass.ended.map {
                ("The class ended on \(request.dates.text($0)).", .submit(Action.reopen, "Reopen class"))
            }
            ?? ("An ended class is read-only, and its grades are final.", .submit(Action.end, "End class"))
        return .box(
            "Term", id: "term",
            "<p class=\"dim\">\(text)</p><form method=\"post\" action=\"\(url: path)\">\(Decision.previewField)\(button)</form>\(copy)\(try copyRulesLink())"
        )
    }

    /// A platform creates its classes itself, so they cannot start as copies.
    private func copyRulesLink() throws -> Markup? {
        guard request.labClass.ended == nil, try request.classes.platform(of: request.labClass.id) != nil else {
            return nil
        }
        return
            "<p class=\"dim\"><a href=\"\(url: request.address.path(ClassAddress.copyRulesPart))\">\(CopyRulesPage.title)</a></p>"
    }

    private var copy: Markup {
        let sent: FormFields? = request.fields["do"] == Action.copy.rawValue ? request.fields : nil
        let form: Markup = """
            <form method="post" action="\(url: path)">
              <p class="dim">The copy gets the settings, instructors, packs and assignments, but no learners.</p>
              \(Markup.nameField("Name of the copy", value: sent?["name"] ?? ""))
              \(MovedDays.field(sent: sent))
              \(Markup.submit(Action.copy, "Copy class"))
            </form>
            """
        let content: Markup =
            request.visitor.isAdministrator ? form : "<p class=\"dim\">Only an administrator can create classes.</p>"
        return "<details\(if: sent != nil, " open")><summary>Copy for another term</summary>\(content)</details>"
    }
}
