import Classroom
import Hummingbird
import Storage

/// The dashboard's address, with what the instructor has chosen to see.
struct DashboardAddress: Sendable {
    let classAddress: ClassAddress
    /// Nil for the lab that the class is working on.
    var lab: String?
    var hidesNames = false
    var showsAllRows = false
    /// Whether the mistakes take the place of the learners.
    var showsMistakes = false

    var path: String {
        var query: [(String, String)] = lab.map { [("lab", $0)] } ?? []
        if hidesNames { query += HiddenNames.query }
        if showsMistakes { query.append(("show", "mistakes")) }
        if showsAllRows { query.append(("rows", "all")) }
        return classAddress.path("", query)
    }

    func path(changing change: (inout DashboardAddress) -> Void) -> String {
        var changed = self
        change(&changed)
        return changed.path
    }

    /// A learner's read-only page, which hides the name if the dashboard does.
    func work(of person: PersonID, lab: String, attempt: Int64?) -> String {
        var page = LabAddress(lab: lab)
        page.review = ReviewAddress(classAddress: classAddress, person: person, attempt: attempt, hidesName: hidesNames)
        return page.path()
    }
}

extension DashboardAddress {
    init(_ labClass: LabClass, _ request: Request) {
        let query = request.query
        self.init(
            classAddress: ClassAddress(labClass), lab: query["lab"], hidesNames: query.hidesNames,
            showsAllRows: query["rows"] == "all", showsMistakes: query["show"] == "mistakes")
    }
}
