import Foundation
import HTTPTypes
package import Hummingbird
package import LabEngine
package import LabHosting
import NIOCore
package import Progress
import ServiceLifecycle

/// Shows a lab to its author as learners see it, and follows its file. Nothing is stored.
package struct PreviewSite: Sendable {
    private let feed: PreviewFeed
    /// The path of the lab's file, as the author knows it.
    private let file: String
    private let practice: PreviewPractice
    private let host: LabHost
    private let labs: LabSite

    /// The learner whose page is shown.
    private static let learner = "learner"
    /// Seconds for which a request waits for something new.
    private static let patience = 20.0
    private static let longestForm = 4_096

    /// - Parameter look: answers a word such as `:status`.
    package init(
        _ feed: PreviewFeed, file: String, pool: FairPool,
        look: @escaping @Sendable (Session, String, String) -> SiteConfiguration.Look
    ) throws(ProgressError) {
        self.feed = feed
        self.file = file
        let practice = PreviewPractice(feed)
        self.practice = practice
        let store = try ProgressStore()
        try store.remember(name: Self.learner)
        let supply = LabSupply(
            edition: { _ throws(HostingError) in throw .noLab("This is the preview of one lab.") },
            practice: { key, known throws(HostingError) in try practice.attempt(key, after: known) })
        host = LabHost(store: store, labs: supply, inputs: pool)
        labs = LabSite(
            SiteConfiguration(admission: .owner, catalogue: { Catalogue(courses: [], labs: []) }, look: look),
            host: host)
    }

    package func router() -> Router<BasicRequestContext> {
        let router = Router(context: BasicRequestContext.self, options: .autoGenerateHeadEndpoints)
        router.add(middleware: Gatekeeper(hosts: HostRule(names: [], allowsAddresses: false)))
        router.get("/") { request, _ in start(request) }
        router.get("/preview") { request, _ in await page(request) }
        router.post("/preview") { request, _ in try await begin(request) }
        router.get("/preview/version") { request, _ in await version(request) }
        labs.addLabs(to: router)
        return router
    }

    private static let destination = HTTPField.Name("Sec-Fetch-Dest")!

    /// The learner's page has a link to all labs, which leads here within its frame.
    private func start(_ request: Request) -> Response {
        guard request.headers[Self.destination] == "iframe" else { return .seeOther(PreviewChoice().path) }
        return .page(MessagePage.markup("Learners find all labs here. The preview shows one: choose its step above."))
    }

    private func page(_ request: Request) async -> Response {
        let query = request.query
        let asked = PreviewChoice { query[$0] }
        let (lab, version) = feed.now
        let choice = lab.edition.map { asked.fitting($0.lab) } ?? asked
        var page = PreviewPage(file: file, lab: lab, version: version, choice: choice)
        let key = choice.address.key(Self.learner)
        do throws(HostingError) {
            if lab.edition != nil {
                let session = try await host.attempt(key).view().live.session
                page.outcome = practice.beginning(of: key).flatMap {
                    PreviewOutcome($0.verdicts, of: choice.start, in: session.plan)
                }
            }
        } catch {
            page.obstacle = error.text
        }
        return .page(page.markup())
    }

    /// Begins the shown attempt again, as a button says.
    private func begin(_ request: Request) async throws -> Response {
        let fields = FormFields(String(buffer: try await request.body.collect(upTo: Self.longestForm)))
        let choice = PreviewChoice { fields[$0] }
        // If it cannot begin, the page says why.
        _ = try? await host.attempt(choice.address.key(Self.learner)).beginAgain()
        return .seeOther(choice.path)
    }

    /// Tells the number of what there is to see, once it is another than the one that a page has seen.
    private func version(_ request: Request) async -> Response {
        if let seen = request.query.number("seen") {
            let feed = feed
            try? await cancelWhenGracefulShutdown {
                try await Deadline.within(seconds: Self.patience) { await feed.waitForChange(since: seen) }
            }
        }
        let (lab, version) = feed.now
        return .text("{\"version\":\(version),\"edition\":\(lab.number)}", type: "application/json")
    }
}
