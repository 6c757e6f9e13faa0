import Classroom
import Hummingbird
import LabEngine
import LabFormat
import LabHosting
import LabViews
import Storage

/// A lab's guide, which plays its solutions and wrong answers.
struct GuideRoutes: Sendable {
    let services: SiteServices
    let labs: LabProvider
    private let played: BoundedCache<Key, [Markup]> = BoundedCache(capacity: 16)

    private struct Key: Hashable {
        let lab: Lab
        let classID: ClassID
        let labCase: String?
        let hidesAnswers: Bool
    }

    func add(to router: SiteRouter) {
        router.get("\(ClassAddress.route)/guide/:topic/:name", for: .assistant, skipping: .hiddenNames) {
            request, context in
            let learner = try context.visitor.person.learner
            let edition = try await services.query(for: learner) { classes in
                let edition = try labs.including(context.packs).edition(of: context.labID ?? "")
                // The staff of one class can be learners in another.
                let access = try classes.access(of: learner, to: edition.lab.id, in: labs.library)
                guard access.offersSolutions(now: WallTime.now()), access.closedReason(now: WallTime.now()) == nil
                else {
                    throw SiteError(.forbidden, "A class that you attend has not released the solutions of this lab.")
                }
                return edition
            }
            let guide = GuidePage(
                edition: edition, membership: try context.membership,
                labCase: edition.lab.labCase(request.query["case"]) ?? edition.lab.cases.first,
                hidesAnswers: request.query.hidesNames)
            let key = Key(
                lab: edition.lab, classID: guide.membership.labClass.id, labCase: guide.labCase?.id,
                hidesAnswers: guide.hidesAnswers)
            if let steps = played.value(for: key) { return .page(guide.html(steps: steps)) }
            let prefix = URLPrefix.current
            let steps = try await services.host.runSerially(for: learner) {
                URLPrefix.$current.withValue(prefix) { guide.steps() }
            }
            played.insert(steps, for: key)
            return .page(guide.html(steps: steps))
        }
    }
}
