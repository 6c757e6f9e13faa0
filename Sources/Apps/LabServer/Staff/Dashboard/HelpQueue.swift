import Classroom
import LabViews
import Wording

/// The open help requests of a class, oldest first, beside the dashboard's table.
struct HelpQueue {
    let requests: [HelpRequest]
    let people: ClassPeople
    let chooser: LabChooser
    let shownLab: String
    let address: DashboardAddress

    static let maxCards = 10

    func markup() -> Markup {
        let shown = requests.prefix(Self.maxCards)
        let waiting = counted(requests.count - shown.count, "more request is", plural: "more requests are")
        let more: Markup = "<p class=\"dim\" id=\"more-requests\">\(waiting) waiting.</p>"
        let cards: Markup = address.hidesNames ? summary(of: shown) : "\(shown.map(panel))"
        return "<div class=\"stack\" id=\"help-queue\">\(cards)\(if: shown.count < requests.count, more)</div>"
    }

    private func otherLab(of request: HelpRequest) -> String? {
        request.lab == shownLab ? nil : chooser.title(of: request.lab)
    }

    private func panel(_ request: HelpRequest) -> Markup {
        HelpPanel(
            request: request, name: people.names[request.person], address: address.classAddress,
            returnPath: address.path, labTitle: otherLab(of: request)
        ).markup()
    }

    /// Questions and inputs can contain names, so they are left out while names are hidden.
    private func summary(of requests: ArraySlice<HelpRequest>) -> Markup {
        guard !requests.isEmpty else { return "" }
        let items: [Markup] = requests.map { request in
            let place = [otherLab(of: request), "step \(request.step)"].compactMap(\.self).joined(separator: ", ")
            return "<li><b>\(people.names[request.person] ?? "A learner")</b> <span class=\"dim\">\(place)</span></li>"
        }
        return """
            <section class="card box" id="asking" aria-labelledby="asking-head">
              <h2 id="asking-head">Asking for help</h2>
              <ul role="list">\(items)</ul>
              <p class="dim">Their questions are hidden along with the names.</p>
            </section>
            """
    }
}
