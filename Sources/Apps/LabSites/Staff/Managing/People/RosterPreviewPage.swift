import Classroom
import Foundation
import Grading
import LabServer
import LabViews
import Wording

/// Shows the first people of an uploaded roster as they are read, and lets the instructor choose the columns.
struct RosterPreviewPage {
    private typealias Field = RosterUpload.Field

    private static let maxRows = 5

    let membership: Membership
    let name: String
    let bytes: [UInt8]
    /// With the file's own titles.
    let table: RosterTable
    let roles: [ColumnRole?]
    let missingColumn: RosterTable.MissingColumn?
    /// Nil while a column is missing.
    let roster: Roster?
    /// Whether the instructor has just sent other roles than the page had shown.
    let isChanged: Bool
    let action: String
    let back: String

    var html: String {
        let hidden: [Markup] = [
            .hidden(Field.name, name), .hidden(Field.content, Data(bytes).base64EncodedString()),
            .hidden(Field.shown, RosterUpload.text(of: roles)),
        ]
        let button = roster == nil ? "Preview" : "Save roster"
        let people: Markup? = roster.map(list)
        return ClassFrame(membership: membership, tab: .people).page(
            "Check the roster", notice: problem.map { Notice(problem: $0) },
            """
            <div class="page-head"><h1>Check the roster</h1><p class="dim">\(name)</p></div>
            \(if: isChanged && roster != nil, "<p class=\"notice\" role=\"status\">The roster is not saved yet. Check the people below, then save it.</p>")
            <form class="stack" id="roster-preview" method="post" action="\(url: action)" enctype="multipart/form-data">
              \(columns)\(people)
              <p class="buttons"><button class="main">\(button)</button><a class="button" href="\(url: back)">Cancel</a></p>
              \(hidden)
            </form>
            """)
    }

    private var problem: String? {
        switch missingColumn {
        case .names: "Choose one column of full names, or one of given names and one of family names."
        case .identifier: "Choose a column with IDs, logins or e-mail addresses. If there is none, add one to the file."
        case nil: nil
        }
    }

    private var columns: Markup {
        let titles: [Markup] = table.titles.indices.map(heading)
        let rows: [Markup] = table.rows.prefix(Self.maxRows).map { row in
            let cells: [Markup] = table.titles.indices.map { column in
                let text = column < row.count ? row[column] : ""
                return "<td>\(text)</td>"
            }
            return "<tr>\(cells)</tr>"
        }
        return """
            <section class="card listing">
              <header><h2 id="file">Columns</h2></header>
              <div class="sheet csv" tabindex="0" role="region" aria-labelledby="file">
                <table><thead><tr>\(titles)</tr></thead><tbody>\(rows)</tbody></table></div>
            </section>
            """
    }

    private func heading(of column: Int) -> Markup {
        let title = table.titles[column].isEmpty ? "Column \(column + 1)" : table.titles[column]
        let choices: [ColumnRole?] = [nil] + ColumnRole.allCases
        let options: [Markup] = choices.map { role in
            .option(Self.label(of: role), value: role?.rawValue ?? "", isSelected: role == roles[column])
        }
        return """
            <th scope="col"><label class="field"><span>\(title)</span>
              <select name="\(Field.role)">\(options)</select></label></th>
            """
    }

    private static func label(of role: ColumnRole?) -> String {
        switch role {
        case .fullName: "Full name"
        case .givenName: "Given name"
        case .familyName: "Family name"
        case .identifier: "ID, login or e-mail"
        case nil: "Other"
        }
    }

    private func list(of roster: Roster) -> Markup {
        let rows: [Markup] = roster.entries.prefix(Self.maxRows).map { entry in
            let identifiers = entry.identifiers.joined(separator: ", ")
            return "<tr><th scope=\"row\">\(entry.displayName)</th><td>\(identifiers)</td></tr>"
        }
        var remarks: [String] = ["The join page suggests these names to learners."]
        if roster.entries.count > Self.maxRows { remarks.insert("Only the first \(Self.maxRows) are shown.", at: 0) }
        if !roster.summaryRows.isEmpty {
            remarks.append("Skipped, not a person: \(roster.summaryRows.prefix(Self.maxRows).joined(separator: "; "))")
        }
        return """
            <section class="card listing">
              <header><h2 id="entries">\(counted(roster.entries.count, "person", plural: "people"))</h2></header>
              <div class="sheet" tabindex="0" role="region" aria-labelledby="entries"><table>
                <thead><tr><th scope="col">Name</th><th scope="col">Identified by</th></tr></thead>
                <tbody>\(rows)</tbody></table></div>
              <footer><p class="dim">\(remarks.joined(separator: " "))</p></footer>
            </section>
            """
    }
}
