import Classroom
import LabHosting
import LabServer
import LabViews
import Storage
import Wording

extension PassbackPage {
    var unsentTable: Markup {
        let total: Int = report.count(.refused) + report.count(.kept)
        let rows: [Markup] = report.unsent.map { score in
            let replace: Markup = form(
                """
                <input type="hidden" name="item" value="\(score.lineItem)"><input type="hidden" name="person" value="\(score.person)">
                \(Markup.submit(PassbackRoutes.Action.replace, "Replace", style: "small"))
                """)
            return """
                <tr>\(cells(score.person, lab: score.lab, score.points, of: score.maxPoints))
                  <td class="wrap">\(score.problem ?? "")</td><td>\(if: score.state == .kept, replace)</td></tr>
                """
        }
        let replaceAll: Markup = form(
            .submit(
                PassbackRoutes.Action.replaceAll, "Replace all \(report.count(.kept)) on the platform", style: "small"))
        return listing(
            "Not sent", id: "unsent",
            header: """
                \(if: report.count(.kept) > 1, replaceAll)
                \(if: total > rows.count, "<p class=\"dim\">The newest \(rows.count) of \(total).</p>")
                """,
            table(
                "unsent", head: "\(Self.scoreHead)<th scope=\"col\">Why</th><td></td>", rows: rows))
    }

    var columnTable: Markup {
        let live: [PassbackReport.Column] = report.columns.filter { !$0.isDeleted }
        let all: [String] = labs.union(live.map(\.lab)).sorted {
            catalogue.title(of: $0, in: schedule) < catalogue.title(of: $1, in: schedule)
        }
        let rows: [Markup] = all.flatMap { lab -> [Markup] in
            let name: Markup = "<th scope=\"row\" class=\"wrap\">\(catalogue.title(of: lab, in: schedule))</th>"
            let found: [PassbackReport.Column] = live.filter { $0.lab == lab }
            guard let reason = reasonForNoGrades(in: lab, hasColumn: !found.isEmpty) else {
                return found.map { "<tr>\(name)\(cells(of: $0))</tr>" }
            }
            return ["<tr>\(name)<td class=\"wrap dim\" colspan=\"4\">\(reason)</td></tr>"]
        }
        let problem: Markup? = report.lists[.columns]?.problem.map {
            "<p class=\"dim\">A column is found when somebody opens its link. The list of columns could not be read. \($0)</p>"
        }
        let head: Markup = """
            <th scope="col">Lab</th><th scope="col">Column on the platform</th>
            \(["Sent", "Waiting", "Not sent"].map { "<th scope=\"col\" class=\"number\">\($0)</th>" as Markup })
            """
        let empty: Markup = "<p class=\"empty\">No labs yet. Add one as an assignment on the platform.</p>"
        return listing(
            "Columns", id: "line-items", header: problem ?? "",
            rows.isEmpty ? empty : table("line-items", head: head, rows: rows))
    }

    var logTable: Markup {
        let page: ArraySlice<ScoreLogEntry> = log.prefix(Self.logPageSize)
        let rows: [Markup] = page.map { entry in
            let result: Markup =
                switch entry.state {
                case .sent: "<b class=\"done\">Sent\(if: entry.problem != nil, ".")</b>"
                case .refused: "<b class=\"error\">Refused.</b>"
                case .kept: "<b>Not sent.</b>"
                case .waiting, .suspended: "<b>Delayed.</b>"
                }
            return """
                <tr><td class="dim">\(dates.text(entry.logged))</td>
                  \(cells(entry.person, lab: entry.lab, entry.points, of: entry.maxPoints))
                  <td class="wrap">\(result) \(entry.problem ?? "")</td></tr>
                """
        }
        let link: (String, [(String, String)]) -> Markup = {
            "<a class=\"button small\" href=\"\(url: address.path(PassbackRoutes.part, $1))#score-log\">\($0)</a>"
        }
        var links: [Markup] = isFirstLogPage ? [] : [link("Newest", [])]
        if log.count > page.count, let last = page.last { links.append(link("Older", [("before", String(last.id))])) }
        let head: Markup = "<th scope=\"col\">Time</th>\(Self.scoreHead)<th scope=\"col\">Result</th>"
        let empty: Markup = "<p class=\"empty\">Nothing has been sent yet.</p>"
        return listing(
            "Log", id: "score-log", header: "",
            "\(rows.isEmpty ? empty : table("score-log", head: head, rows: rows))\(if: !links.isEmpty, "<footer>\(links)</footer>")"
        )
    }

    private static let scoreHead: Markup =
        "<th scope=\"col\">Learner</th><th scope=\"col\">Lab</th><th scope=\"col\" class=\"number\">Points</th>"

    private func reasonForNoGrades(in lab: String, hasColumn: Bool) -> String? {
        guard schedule.column(of: lab) == lab else { return "Not sent, because the lab is part of an exam." }
        guard schedule.labs(in: lab).contains(where: schedule.contains) else {
            return "Not sent, because the lab is not in this class."
        }
        guard schedule.labClass.ended == nil else { return "Not sent, because the class has ended." }
        guard schedule.hasGradedColumn(lab) else { return "Not sent, because the lab is not graded." }
        if hasColumn { return nil }
        let state: String = report.columns.contains { $0.lab == lab } ? "The column was deleted." : "No column."
        return "\(state) To get grades, add the lab as a graded assignment on the platform."
    }

    private func cells(of column: PassbackReport.Column) -> Markup {
        let unsent: Int = (column.counts[.refused] ?? 0) + (column.counts[.kept] ?? 0)
        let undated: Markup = " <a class=\"tag warn\" href=\"\(url: address.rules(of: column.lab))\">No due date</a>"
        let numbers: [Markup] = [column.counts[.sent] ?? 0, column.counts[.waiting] ?? 0, unsent].map {
            "<td class=\"number\">\($0)</td>"
        }
        return
            "<td class=\"file-name\">\(column.label ?? "The column of its link")\(if: schedule.rules(of: column.lab)?.due == nil, undated)</td>\(numbers)"
    }

    private func cells(_ person: PersonID, lab: String, _ points: Double, of maxPoints: Double) -> Markup {
        """
        <th scope="row"><a href="\(url: address.person(person))">\(names[person] ?? "")</a></th>
        <td class="lab-name">\(catalogue.title(of: lab, in: schedule))</td><td class="number">\(QueuedScore.text(points, of: maxPoints))</td>
        """
    }

    private func listing(_ title: String, id: String, header: Markup, _ content: Markup) -> Markup {
        """
        <section class="card listing passback" id="\(id)"><header><h2 id="\(id)-title">\(title)</h2>\(header)</header>\(content)</section>
        """
    }

    private func table(_ id: String, head: Markup, rows: [Markup]) -> Markup {
        """
        <div class="sheet" tabindex="0" role="region" aria-labelledby="\(id)-title">
          <table><thead><tr>\(head)</tr></thead><tbody>\(rows)</tbody></table></div>
        """
    }
}
