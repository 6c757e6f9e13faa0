import Classroom
import LabFormat
import LabHosting
import LabViews
import Wording

/// The labs of a class, and which of them its dashboard shows.
struct LabChooser {
    /// In the order of the catalogue.
    private let labs: [String]
    private let catalogue: Catalogue
    private let activity: [String: LabActivity]

    init(catalogue: Catalogue, schedule: Schedule, activity: [String: LabActivity]) {
        (self.catalogue, self.activity) = (catalogue, activity)
        labs = catalogue.orderedLabs.filter(schedule.contains)
    }

    /// The lab that most learners are working on, or else the one that was used last; nil if none has been opened.
    var busiest: String? {
        let used = labs.compactMap { id in activity[id].map { (id: id, rank: ($0.active, $0.last)) } }
        return used.max { $0.rank < $1.rank }?.id
    }

    /// Nil if the class has no labs.
    func lab(chosen: String?) -> Lab? {
        (labs.first { $0 == chosen } ?? busiest ?? labs.first).flatMap { catalogue.labs[$0] }
    }

    func title(of lab: String) -> String { catalogue.title(ofLab: lab) }

    /// The page's heading, which opens the list of labs.
    func markup(showing shown: String, _ address: DashboardAddress) -> Markup {
        let groups = [
            ("Started", labs.filter { activity[$0] != nil }), ("Not started", labs.filter { activity[$0] == nil }),
        ]
        let lists: [Markup] = groups.filter { !$0.1.isEmpty }.map { name, labs in
            let items: [Markup] = labs.map { item($0, isShown: $0 == shown, address) }
            return
                "<div><p class=\"dim\" aria-hidden=\"true\">\(name)</p><ul role=\"list\" aria-label=\"\(name)\">\(items)</ul></div>"
        }
        return """
            <details class="menu" id="lab-chooser">
              <summary title="Choose another lab"><h1>\(title(of: shown))</h1></summary>
              <div>\(lists)</div>
            </details>
            """
    }

    private func item(_ lab: String, isShown: Bool, _ address: DashboardAddress) -> Markup {
        let counts: Markup? = activity[lab].map {
            "<span class=\"dim\">\(counted($0.started, "learner"))\(if: $0.active > 0, ", \($0.active) active now")</span>"
        }
        return """
            <li><a href="\(url: address.path { $0.lab = lab })"\(if: isShown, " aria-current=\"page\"")>\(title(of: lab))\(counts)</a></li>
            """
    }

    /// The dashboard never switches labs automatically, but says when the class has moved on.
    func hint(showing shown: String, _ address: DashboardAddress) -> Markup? {
        guard let busiest, let active = activity[busiest]?.active, active > activity[shown]?.active ?? 0 else {
            return nil
        }
        return """
            <p class="notice elsewhere" id="elsewhere">\(counted(active, "learner is", plural: "learners are")) working on <a
              href="\(url: address.path { $0.lab = busiest })">\(title(of: busiest))</a>.</p>
            """
    }
}
