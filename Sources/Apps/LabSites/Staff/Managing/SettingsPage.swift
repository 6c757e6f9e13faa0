import Classroom
import LabServer
import LabViews

struct SettingsPage {
    private typealias Action = SettingsForm.Action

    let request: ClassRequest

    private var labClass: LabClass { request.labClass }
    private var path: String { request.address.path("settings") }

    func html(notice: Notice?) throws -> String {
        request.frame(.settings).page(
            "Settings", script: "managing.js", notice: notice,
            """
            <div class="page-head"><h1>Settings</h1></div>
            \(TimeZoneChoice.offer(for: labClass, on: .settings))
            <div class="columns">\(form)<div class="stack">\(if: labClass.ended == nil, joinCode)\(try TermBox(request: request).markup())\(data)</div></div>
            """)
    }

    /// After a rejected submission, the form shows what was entered.
    private var form: Markup {
        let sent: FormFields? = request.fields["do"] == Action.save.rawValue ? request.fields : nil
        let zone: String? = sent?["time-zone"].flatMap { TimeZoneChoice.isValid($0) ? $0 : nil }
        let admission: String = sent?["admission"] ?? labClass.admission.rawValue
        let countsHomeWork: Bool = sent.map { $0["home-work"] != nil } ?? labClass.countsHomeWork
        let hidesBundled = sent.map { $0["hide-bundled"] != nil } ?? labClass.hidesBundledLabs
        let admissions: [Markup] = [LabClass.Admission.code, .open, .closed].map {
            choice($0, isChecked: $0.rawValue == admission)
        }
        return """
            <form class="card box settings" method="post" action="\(url: path)">
              <fieldset class="whole-form"\(request.disabledAfterEnd)>
              \(Decision.previewField)\(SettingsForm.storedValues(labClass).markup(refused: sent))
              \(Markup.nameField("Class name", value: sent?["name"] ?? labClass.name))
              <div class="field"><label for="time-zone">Time zone</label>
                <select id="time-zone" name="time-zone" aria-describedby="zone-note">
                  \(TimeZoneChoice.options(selected: zone ?? labClass.timeZone))
                </select>
                <span class="dim" id="zone-note">Due dates are shown in this time zone. Changing it does not move them.</span>
              </div>
              <fieldset><legend>Who can join</legend>\(admissions)</fieldset>
              <fieldset><legend>Practice</legend>
                <label class="choice"><input type="checkbox" name="hide-bundled"\(if: hidesBundled, " checked")>
                  <span>Show only assigned labs<span class="dim">Learners cannot practise the other bundled labs.</span></span>
                </label>
              </fieldset>
              <fieldset><legend>Uploaded submissions</legend>
                <label class="choice"><input type="checkbox" name="home-work"\(if: countsHomeWork, " checked")>
                  <span>Count work from home<span class="dim">It was not started in this class, so learners
                    could have known its values in advance.</span></span>
                </label>
              </fieldset>
              <p class="buttons">\(Markup.submit(Action.save, "Save", style: "main"))</p>
            </fieldset></form>
            """
    }

    private func choice(_ admission: LabClass.Admission, isChecked: Bool) -> Markup {
        let (title, note): (String, String) =
            switch admission {
            case .code: ("Anyone with the join code", "Learners enter the code and their name.")
            case .open: ("Anyone who can reach the server", "Learners only enter their name.")
            case .closed: ("Nobody", "Members keep their access, and you can still add people.")
            }
        return """
            <label class="choice">
              <input type="radio" name="admission" value="\(admission.rawValue)"\(if: isChecked, " checked")>
              <span>\(title)<span class="dim">\(note)</span></span>
            </label>
            """
    }

    private var joinCode: Markup {
        let link: Markup = .copyable(request.context.absoluteURL("/join/\(labClass.code)"), label: "Join link")
        let closed: Markup = "<p class=\"dim\">The code does not work while joining is closed.</p>"
        return .box(
            "Join code",
            """
            <p class="big-code" translate="no">\(labClass.code.description)</p>
            \(labClass.admission == .closed ? closed : link)
            <form method="post" action="\(url: path)">\(Markup.submit(Action.newCode, "New code"))</form>
            """)
    }

    private var data: Markup {
        .box(
            "Data",
            """
            <p class="dim">The export is a JSON file with the class's people, their work and their help requests.</p>
            <form class="buttons" method="post" action="\(url: path)">
              <a class="button" href="\(url: request.address.path("export"))">Export class</a>
              \(Markup.submit(Action.delete, "Delete class", style: "danger"))
            </form>
            """)
    }
}
