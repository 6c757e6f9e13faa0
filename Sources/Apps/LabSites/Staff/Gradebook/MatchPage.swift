import Classroom
import Grading
import LabServer
import LabViews
import Storage

/// Asks who one learner is in the platform's export. A list for every learner would make the preview grow quadratically.
struct MatchPage {
    let membership: Membership
    let person: Person
    let match: RosterMatch
    let roster: Roster
    /// The roster entries that no learner matches.
    let absent: [Roster.Entry]

    var html: String {
        let (address, free) = (ClassAddress(membership.labClass), Set(absent))
        let title = "Who is \(person.name) in \(roster.platformName)?"
        return ClassFrame(membership: membership, tab: .gradebook).page(
            title,
            """
            <form class="confirmation card" method="post" action="\(url: address.path("grades"))">
              <h1 id="question">\(title)</h1>
              \(Markup.hidden("do", "match"))\(Markup.hidden("person", String(person.id)))
              <select name="entry" aria-labelledby="question" required>
                <option value="">Choose a person</option>
                <option value="\(Roster.nobody)"\(if: match == .excluded, " selected")>Nobody: leave this learner out</option>
                \(group("Not matched yet", absent))
                \(group("Already matched", roster.entries.filter { !free.contains($0) }))
              </select>
              <p class="buttons"><button class="main">Save</button>
                <a class="button" href="\(url: address.path("grades"))#names">Cancel</a></p>
            </form>
            """)
    }

    private func group(_ label: String, _ entries: [Roster.Entry]) -> Markup {
        let options: [Markup] = entries.map { .option($0.label, value: $0.key, isSelected: $0 == match.entry) }
        return entries.isEmpty ? "" : "<optgroup label=\"\(label)\">\(options)</optgroup>"
    }
}
