import Classroom
import Grading
import LabServer
import LabViews
import Storage

/// Who a member is on the roster, or the quickest way to match them.
struct RosterCell {
    let request: ClassRequest
    let roster: ClassRoster
    /// The list to return to.
    let view: PeoplePage.View

    func markup(_ member: Member) -> Markup { "<td>\(content(member))</td>" }

    private func content(_ member: Member) -> Markup {
        guard let match = roster.match(of: member) else { return "" }
        if let entry = match.entry { return "<span class=\"dim\">\(entry.label)</span>" }
        let choose: Markup = "<a href=\"\(url: request.address.person(member.person.id))#details\">Choose</a>"
        switch match {
        case .excluded: return "<span class=\"dim\">Not on the roster</span>"
        case .dropped: return "<span class=\"tag warn\">No longer on the roster</span> \(choose)"
        case .ambiguous: return "<span class=\"tag warn\">Several entries</span> \(choose)"
        case .suggested(let entry), .taken(let entry):
            if let twin = roster.member(for: entry) { return mergeOffer(member.person, into: twin) }
            return """
                <form class="buttons" method="post" action="\(url: request.address.path("people"))">
                  \(Markup.hidden("person", String(member.person.id)))\(Markup.hidden("entry", entry.key))
                  \(Markup.hidden("show", view.rawValue))
                  <span>\(entry.label)?</span>\(Markup.submit(PeopleForm.Action.match, "Confirm", style: "small"))
                </form>
                """
        default: return "<span class=\"tag warn\">No match</span> \(choose)"
        }
    }

    private func mergeOffer(_ person: Person, into twin: Person) -> Markup {
        """
        <form class="buttons" method="post" action="\(url: request.address.person(person.id))">
          \(Markup.hidden("into", String(twin.id)))<span>Same person as \(twin.name)?</span>
          \(Markup.submit(PersonForm.Action.merge, "Preview merge", style: "small"))
        </form>
        """
    }
}
