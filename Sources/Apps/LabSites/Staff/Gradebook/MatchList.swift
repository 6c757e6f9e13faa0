import Classroom
import Grading
import LabServer
import LabViews
import Storage
import Wording

/// Who each learner is in the platform's export. Uncertain matches are listed first, and the rest are collapsed.
struct MatchList {
    let platform: ClassImport
    let address: ClassAddress

    private static let maxSuggestions = 3

    var markup: Markup {
        let learners = platform.learners.filter(\.hasGrades)
        let rows = learners.map { (learner: $0, remark: remark(on: $0)) }
        let (open, settled) = (rows.filter { $0.remark != nil }, rows.filter { $0.remark == nil })
        let matched = learners.count { $0.match.entry?.identifiers.isEmpty == false }
        let tag: Markup = """
            <span class="tag \(matched == learners.count ? "good" : "warn")">\(matched) of \(learners.count) match</span>
            """
        let folded: Markup = """
            <details><summary>\(counted(settled.count, "learner")) matched by name or ID</summary>
              \(table(settled.map(row), label: "Matched names"))</details>
            """
        return """
            <section class="card listing" id="names">
              <header><h2>Names</h2>\(tag)</header>
              \(if: !open.isEmpty, table(open.map(row), label: "Names to check"))
              \(if: !settled.isEmpty, folded)
              \(absent)
            </section>
            """
    }

    /// Nil if there is nothing to check.
    private func remark(on learner: ClassImport.Learner) -> Markup? {
        let match: RosterMatch = learner.match
        if match == .dropped { return "<span class=\"tag warn\">No longer on the roster: left out</span>" }
        if case .taken = match { return "<span class=\"tag warn\">Second account: left out</span>" }
        guard let entry = match.entry else {
            return match == .excluded
                ? "<span class=\"tag\">Left out</span>" : "<span class=\"tag warn\">No match: left out</span>"
        }
        if entry.identifiers.isEmpty { return "<span class=\"tag warn\">Left out: the export has no ID</span>" }
        if case .folded = match { return "<span class=\"tag\">Similar name</span>" }
        if case .chosen = match, !entry.hasName(learner.person.name) {
            return "<span class=\"tag\">Different name</span>"
        }
        return nil
    }

    private func table(_ rows: [Markup], label: String) -> Markup {
        """
        <div class="sheet" tabindex="0" role="region" aria-label="\(label)"><table>
          <thead><tr><th scope="col">Learner</th><th scope="col">In \(platform.plan.roster.platformName)</th><td></td></tr></thead>
          <tbody>\(rows)</tbody>
        </table></div>
        """
    }

    private func row(_ learner: ClassImport.Learner, remark: Markup?) -> Markup {
        let (person, match) = (learner.person, learner.match)
        let buttons: [Markup] = match.candidates.prefix(Self.maxSuggestions).map {
            "<button class=\"small\" name=\"entry\" value=\"\($0.key)\">Match to \($0.label)</button>"
        }
        let suggestions: Markup = """
            <form class="inline" method="post" action="\(url: address.path("grades"))">
              \(Markup.hidden("do", "match"))\(Markup.hidden("person", String(person.id)))\(buttons)</form>
            """
        let verb = match.entry == nil ? "Choose" : "Change"
        return """
            <tr><th scope="row">\(learner.label)</th>
              <td class="wrap">\(match.entry?.label ?? "") \(remark) \(if: !buttons.isEmpty, suggestions)</td>
              <td class="number"><a href="\(url: address.path("grades/people/\(person.id)"))"
                aria-label="\(verb) the match of \(person.name)">\(verb)</a></td></tr>
            """
    }

    private var absent: Markup? {
        let entries = platform.plan.absent
        guard !entries.isEmpty else { return nil }
        let people = counted(entries.count, "person in the export is", plural: "people in the export are")
        return """
            <details><summary>\(people) not matched to any work</summary>
              <p class="dim">\(entries.map(\.displayName).joined(separator: ", "))</p></details>
            """
    }
}
