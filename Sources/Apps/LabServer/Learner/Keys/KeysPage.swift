import DataFiles
import LabEngine
import LabFormat
import LabHosting
import LabMarkup
import LabSandbox
import LabTerminal
import LabViews
import Scenes

/// A form beside a table of shard keys, and the details of one of them.
struct KeysPage: Sendable {
    let form: KeysForm
    let visitor: Visitor
    var comparison: KeyComparison?
    var rehearsal: RehearsalView?
    var warnings: [String] = []
    var problem: String?
    /// The id of the upload that the server has.
    var stored: String?

    private static let title: String = "Try shard keys"

    /// The link on the home page, and at the end of a lab on sharding.
    ///
    /// - Parameter course: The course that continues from a key to the migration.
    static func invitation(for visitor: Visitor, course: Course? = nil) -> Markup {
        let link = course.map { course -> Markup in
            "<a class=\"button\" href=\"\(url: course.pagePath())\">\(course.title)</a>"
        }
        return """
            <section class="invitation card">
              <div>
                <h2>Which shard key suits \(visitor.isOwner ? "your data" : "a collection")?</h2>
                <p>Compare keys on a sample\(if: visitor.isOwner, " or on your own export"), and see where inserts and queries would go.</p>
              </div>
              <div class="buttons"><a class="button" href="\(url: KeysRoutes.path)">\(title)</a>\(link)</div>
            </section>
            """
    }

    func markup(layout: SceneLayout) -> String {
        let notes = (warnings + (comparison?.notes ?? [])).map { note -> Markup in "<li>\(note)</li>" }
        return SiteFrame.page(
            Self.title, visitor: visitor, style: "keys", banner: visitor.learnerView?.banner,
            head: """
                <link rel="stylesheet" href="\(url: PageFiles.address("keys.css"))">
                <script type="module" src="\(url: PageFiles.address("keys.js"))"></script>
                """,
            """
            <div class="keys-form">
              <h1>\(Self.title)</h1>
              \(source)
              \(form.markup(for: comparison))
            </div>
            <div class="keys-results" id="comparison">
              \(problem.map { "<p class=\"notice\" role=\"alert\">\($0)</p>" })
              \(rehearsal?.markup(for: form, layout: layout))
              \(if: !notes.isEmpty, "<ul class=\"keys-notes\" role=\"list\">\(notes)</ul>")
              \(comparison.map(results))
              <details class="dim">
                <summary>The file must be a fair sample</summary>
                <p>Export a random 1 %: <code>\(DataFile.exportCommand)</code></p>
              </details>
            </div>
            """)
    }

    private var source: Markup {
        let fields = comparison.map { comparison -> Markup in
            let rows = comparison.fields.map { field -> Markup in "<dt>\(field.name)</dt><dd>\(field.example)</dd>" }
            return "<details><summary>\(KeysText(comparison).size)</summary><dl translate=\"no\">\(rows)</dl></details>"
        }
        let back = stored.map { id -> Markup in
            "<p><a href=\"\(url: KeysRoutes.path(of: id))\">Continue with \(UploadedSample.name(of: id))</a></p>"
        }
        let delete: Markup =
            "<form method=\"post\" action=\"\(url: KeysRoutes.deletePath)\"><button class=\"small\">Delete the file</button></form>"
        let upload: Markup = """
            <form method="post" action="\(url: KeysRoutes.uploadPath)" enctype="multipart/form-data" id="upload">
              <label>Your own export, as CSV, JSON or BSON
                <input type="file" name="file" required data-max-bytes="\(DataSet.maxExportBytes)" data-refusal="\(KeysRoutes.tooLarge)">
              </label>
              <button class="small">Upload</button>
              <p class="dim" role="status">It stays on this computer, for a day.</p>
            </form>
            """
        return """
            <div class="keys-file">
              <div><b>\(UploadedSample.name(of: form.upload))</b> \(form.upload.isEmpty || !visitor.isOwner ? "<span class=\"tag on\">Sample</span>" : delete)</div>
              \(fields)
              \(stored == form.upload ? nil : back)
              \(visitor.isOwner ? upload : "<p class=\"dim\">For your own data, run <code>shardlab keys FILE</code> on your computer.</p>")
            </div>
            """
    }

    private func results(_ comparison: KeyComparison) -> Markup {
        let text = KeysText(comparison)
        // The sample opens with a key that looks sound and is not.
        let trap = comparison.keys.firstIndex { form.upload.isEmpty && $0.weaknesses.first?.kind == .hotChunk }
        let rehearsed = comparison.keys.firstIndex { $0.text == form.rehearsed }
        let wanted = rehearsed ?? form.shown ?? form.question.keys.indices.last ?? trap ?? 0
        let shown = comparison.keys.indices.contains(wanted) ? wanted : 0
        let rows = comparison.keys.enumerated().map { row, key -> Markup in
            let cells = text.cells(of: key).map { cell -> Markup in
                "<td\(class: cell.mark.rawValue)>\(cell.text)</td>"
            }
            let worst = key.weaknesses.first(where: \.rulesOut) ?? key.weaknesses.first
            let summary = key.refused == nil ? worst?.summary ?? "" : "MongoDB would refuse it"
            return """
                <tr data-verdict="\(key.verdict.rawValue)">
                  <th scope="row"><a href="\(url: form.path(showing: row))"\(if: row == shown, " aria-current=\"true\"")><code>\(key.text)</code></a></th>
                  \(cells)<td>\(summary)</td>
                </tr>
                """
        }
        let headings = (["Shard key"] + text.headings + ["Reason"]).map { title -> Markup in
            "<th scope=\"col\">\(title)</th>"
        }
        let key = comparison.keys[shown]
        let legend = text.legend.map { entry -> Markup in "<p><b>\(entry.term):</b> \(entry.meaning)</p>" }
        return """
            <div class="card wide"><table><thead><tr>\(headings)</tr></thead><tbody>\(rows)</tbody></table></div>
            \(details(of: key, text))
            \(if: visitor.isOwner && key.refused == nil, form.rehearsalMarkup(for: key))
            \(if: !text.indexRows.isEmpty, indexes(text))
            \(if: key.verdict != .ruledOut, commands(comparison.commands(for: key), notes: text.commandNotes(for: key)))
            <details class="dim" open><summary>What the columns mean</summary>\(legend)</details>
            """
    }

    private func indexes(_ text: KeysText) -> Markup {
        let headings = KeysText.indexHeadings.map { title -> Markup in "<th scope=\"col\">\(title)</th>" }
        let rows = text.indexRows.map { row -> Markup in "<tr>\(row.map { cell -> Markup in "<td>\(cell)</td>" })</tr>"
        }
        return """
            <section class="card" id="indexes">
              <h2>Indexes <span class="dim">tried on the file</span></h2>
              <table><thead><tr>\(headings)</tr></thead><tbody>\(rows)</tbody></table>
            </section>
            """
    }

    private func commands(_ lines: [String], notes: [String]) -> Markup {
        """
        <section class="card" id="commands">
          <h2>Commands <span class="dim">for the selected key</span></h2>
          <div class="code-block">
            <pre translate="no"><code>\(Markup.highlighted(lines.joined(separator: "\n")))</code></pre>
            <button type="button" class="copy-code small" aria-live="polite">Copy</button>
          </div>
          \(notes.map { note -> Markup in "<p class=\"dim\">\(note)</p>" })
        </section>
        """
    }

    private func details(of key: KeyReport, _ text: KeysText) -> Markup {
        let point = ShardedSample.startingPoint(
            upload: form.upload, options: form.options, key: key.text, question: form.question)
        let open = point.map { point -> Markup in
            "<a class=\"button\" href=\"\(url: LabAddress(lab: point.labID).path())\">Open in the sandbox</a>"
        }
        let weaknesses = key.weaknesses.map { weakness -> Markup in
            // Only a demonstration can open at any step, and in a class it would count as help.
            let lab = LabAddress(lab: KeyWeakness.lab)
            let path = visitor.isOwner ? lab.with(mode: .demo).path("", [("present", "\(weakness.step)")]) : lab.path()
            let label = visitor.isOwner ? "See a demo" : "Step \(weakness.step) of the lab"
            return
                "<li\(class: KeysText.Mark(weakness).rawValue)>\(weakness.message) <a href=\"\(url: path)\">\(label)</a></li>"
        }
        let unchecked = key.unchecked.map { question -> Markup in
            let label = KeysForm.labels[question.remedy].map { "the field \"\($0)\"" }
            return "<li class=\"unknown\">\(question.message(setting: label))</li>"
        }
        let limits = text.limits(query: "the form", unique: "the form").map { limit -> Markup in
            "<li class=\"unknown\">\(limit)</li>"
        }
        return """
            <section class="card" id="key">
              <header><h2><code>\(key.text)</code> \(KeysText.name(of: key.verdict))</h2>\(key.refused == nil ? open : nil)</header>
              <ul role="list">
                \(key.refused.map { "<li class=\"decisive\">\($0)</li>" })
                \(weaknesses)
                \(unchecked)
                \(text.facts(of: key).map { fact -> Markup in "<li>\(fact)</li>" })
              </ul>
              \(InsertMap(key: key).markup())
              \(if: key.verdict != .ruledOut, "<h3>\(KeysText.limitsHeading)</h3><ul role=\"list\">\(limits)</ul>")
            </section>
            """
    }
}
