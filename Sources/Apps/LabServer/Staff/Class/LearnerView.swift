import Classroom
package import Hummingbird
import LabViews
import Storage

/// The class whose catalogue and labs a member of its staff sees, as its learners do.
package struct LearnerView: Sendable, Hashable, Codable {
    let classID: ClassID
    let className: String

    package static let part = "view"
    private static let cookieName = "learner-view"

    /// The class that was chosen in this browser. A person who only teaches gets their newest class by default.
    init?(_ request: Request, memberships: [Membership]) {
        let taught = memberships.filter { $0.role > .learner }
        guard !taught.isEmpty else { return nil }
        let chosen = request.cookies[Self.cookieName].flatMap { ClassID($0.value) }
        let fallback = taught.count == memberships.count ? taught.last : nil
        guard let membership = taught.first(where: { $0.labClass.id == chosen }) ?? fallback else { return nil }
        (classID, className) = (membership.labClass.id, membership.labClass.name)
    }

    var banner: Markup {
        """
        <link rel="stylesheet" href="\(url: PageFiles.address("banner.css"))">
        <aside class="banner" aria-label="Learner view">
          <span><b>Learner view</b> of <bdi>\(className)</bdi>. Your work here is not part of its grades.</span>
          <a href="\(url: ClassAddress(id: classID).path(Self.part, [("do", "leave")]))">Back to the dashboard</a>
        </aside>
        """
    }

    /// Enters or leaves the view. It only changes what this browser shows, so a link may do it.
    static func addRoute(to router: SiteRouter) {
        router.get("\(ClassAddress.route)/\(part)", for: .assistant, skipping: .hiddenNames) {
            request, context -> Response in
            let address = ClassAddress(try context.membership.labClass)
            guard request.query["do"] == "leave" else {
                let next: ReturnPath? = ReturnPath(in: request.query)
                return .seeOther(
                    next.pathOrHome, setting: context.siteURL.cookie(cookieName, value: String(address.id)))
            }
            return .seeOther(address.path(), setting: leaving(context))
        }
    }

    package static func leaving(_ context: SiteContext) -> Cookie {
        context.siteURL.cookie(cookieName, value: "", maxAge: 0)
    }
}

extension Visitor {
    /// Whether this class determines the visitor's catalogue and labs.
    func follows(_ membership: Membership) -> Bool { learnerView.map { $0.classID == membership.labClass.id } ?? true }
}
