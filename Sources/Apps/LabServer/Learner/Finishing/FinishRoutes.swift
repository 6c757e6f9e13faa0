import Classroom
import Hummingbird
import LabEngine
import LabFormat
import LabHosting
import Storage

/// The closing view of a lab.
struct FinishRoutes: Sendable {
    let host: LabHost
    /// Nil in a preview.
    let labs: LabProvider?
    let images: ImageSource

    static let part = "finish"

    func add(to router: SiteRouter) {
        router.get("\(LabAddress.route)/\(Self.part)", for: .signedIn) { try await show($0, $1) }
    }

    private func show(_ request: Request, _ context: SiteContext) async throws -> Response {
        let visitor = try context.visitor
        let address = try LabAddress(request, context)
        guard !address.isSandbox else { return .seeOther(address.path()) }
        let attempt: HostedAttempt = host.attempt(try address.key(in: context))
        // Finish hands in the written answers. If that fails, they stay drafts.
        _ = try? await attempt.commitDrafts()
        if let exam = visitor.runningExam { return .seeOther(exam.path) }
        let live = try await attempt.view().live
        let page = try await host.render(for: visitor.person.learner) { () throws -> String in
            let overview = try labs.map { try CatalogueOverview($0.including(context.packs), visitor: visitor) }
            let images = PageImages(ofLab: address.lab, in: address.classID, from: images, packs: context.packs)
            let lab = live.session.plan.lab
            let opened = lab.hidesCases ? try labs?.store.openedCases(of: lab, by: visitor.person.learner) : nil
            return FinishPage(
                live: live, address: address, visitor: visitor, overview: overview, images: images,
                grade: try labs?.grade(of: visitor, lab: address.lab, quotesAnswers: true),
                sceneLayout: request.sceneLayout, openedCases: opened ?? [:]
            ).markup()
        }
        return .page(page)
    }
}
