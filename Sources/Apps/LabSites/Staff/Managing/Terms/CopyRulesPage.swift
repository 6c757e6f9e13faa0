import Classroom
import LabHosting
import LabServer
import LabViews
import Storage

/// Asks which class to copy from, and previews the result.
struct CopyRulesPage {
    private typealias Action = CopyRulesForm.Action

    static let title = "Copy from an earlier class"

    let form: CopyRulesForm

    private var request: ClassRequest { form.request }
    private var isWaiting: Bool { request.labClass.awaitsRules }

    func html(notice: Notice?) -> String {
        let title = isWaiting ? "Set up the class" : "Copy packs and assignments"
        let reason: Markup = """
            <p class="lede">This course looks like a copy. Your platform copies links, but not packs or rules, so learners
              cannot open labs until you choose.</p>
            """
        return request.frame(.settings).page(
            title, notice: notice,
            """
            <div class="page-head"><h1>\(title)</h1></div>\(if: isWaiting, reason)
            <div class="columns even">\(copyBox)\(if: isWaiting, openBox)</div>
            """)
    }

    func preview(of assignments: [String: Assignment], packs: [UploadedPack], from source: LabClass) throws
        -> Decision.Question
    {
        let (dates, catalogue) = (
            ClassDate(timeZone: source.timeZone), try request.labs.includingPacks(of: source).catalogue()
        )
        let sorted = assignments.sorted { ($0.value.due ?? .max, $0.key) < ($1.value.due ?? .max, $1.key) }
        let rows: [Markup] = sorted.map { lab, rules in
            let cells: [Markup] = [rules.opens, rules.due].map { time in "<td>\(time.map { dates.text($0) } ?? "")</td>"
            }
            return
                "<tr><th scope=\"row\">\(catalogue.title(ofLab: lab))</th><td>\(rules.preset.title)</td>\(cells)</tr>"
        }
        let head: [Markup] = ["Lab", "Kind", "Opens", "Due"].map { (name: String) in "<th scope=\"col\">\(name)</th>" }
        let table: Markup =
            "<div class=\"differences\">\(Markup.sheet("Assignments", head: "\(head)", rows: rows))</div>"
        let followsPlatform = assignments.values.contains { $0.followsPlatform && $0.due != nil }
        let details: Markup = """
            <p>\(isWaiting ? "Learners can then open the labs under these rules." : "This replaces the rules of these labs.")
              \(if: followsPlatform, "Due dates that came from the platform will follow this course's dates.")</p>
            \(rows.isEmpty ? "<p class=\"notice\">That class has no assignments.</p>" : table)
            \(if: !packs.isEmpty, "<p>Packs: \(packs.map(\.name).joined(separator: ", "))</p>")
            """
        return Decision.Question(title: "Copy from \(source.name)?", details: details, button: "Copy")
    }

    private var copyBox: Markup {
        // Copies of a course often have the same name.
        let options: [Markup] = form.sources.map {
            .option(
                "\($0.name) (created \(request.dates.text($0.created)))", value: String($0.id),
                isSelected: request.fields["source"] == String($0.id))
        }
        let fields: Markup = """
            <form method="post" action="\(url: form.path)">\(Decision.previewField)
              <label class="field"><span>Earlier class</span><select name="source">\(options)</select></label>
              \(MovedDays.field(sent: request.fields))
              \(Markup.submit(Action.copy, "Preview", style: "main"))
            </form>
            """
        return .box(
            Self.title,
            """
            <p class="dim">\(options.isEmpty ? "You teach no other class." : "This copies its packs, assignments and settings, but no people.")
              To copy from somebody else's class, ask ShardLab's administrator.</p>\(if: !options.isEmpty, fields)
            """)
    }

    private var openBox: Markup {
        .box(
            "Start without earlier rules",
            """
            <p class="dim">Linked labs become Homework, and show their solutions unless they have a due date. You can <a
              href="\(url: request.address.path("labs"))">set other rules</a> first.</p>
            <form method="post" action="\(url: form.path)">\(Markup.submit(Action.open, "Open without copying"))</form>
            """)
    }
}
