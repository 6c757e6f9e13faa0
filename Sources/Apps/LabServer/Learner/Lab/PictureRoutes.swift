import Hummingbird
import LabFormat
import LabHosting
import LabScenes
import Scenes
import Storage

/// The catalogue's pictures. They are separate requests, so that the catalogue does not wait for a lab to be played.
struct PictureRoutes: Sendable {
    let host: LabHost
    let labs: LabProvider
    let thumbnails = Thumbnails()

    /// The learner's own sandbox, as the lab's page shows it.
    static let currentScene = "scene.svg"

    /// A browser has only six connections to a server. A thumbnail that takes longer redirects to itself, which frees
    /// its connection for the lab that the learner clicks.
    private static let waitSeconds = 1.5
    /// Browsers follow up to 20 redirects.
    private static let maxRetries = 18

    func add(to router: SiteRouter) {
        router.get("\(LabAddress.route)/\(Thumbnails.fileName)", for: .anonymous) { try await thumbnail($0, $1) }
        router.get("\(LabAddress.route)/\(Self.currentScene)", for: .signedIn) { try await scene($0, $1) }
    }

    private func thumbnail(_ request: Request, _ context: SiteContext) async throws -> Response {
        let id = try LabAddress(request, context).lab
        let (found, isPublic) = try await host.pages.run(for: "") { () throws -> (Lab?, Bool) in
            if let lab = labs.listedLab(id) { return (lab, labs.isBundled(id)) }
            return (try labs.including(context.packs).listedLab(id), false)
        }
        guard let lab = found else { throw SiteError(.notFound, "There is no lab \"\(id)\".") }
        if let picture = await thumbnails.picture(of: lab, timeoutSeconds: Self.waitSeconds) {
            let caching = (isPublic ? "" : "private, ") + "max-age=60, stale-while-revalidate=86400"
            return picture.response(to: request, cacheControl: caching)
        }
        let retries = request.query.number("retry") ?? 0
        guard retries < Self.maxRetries else {
            return ScenePicture.neutral.response(to: request, cacheControl: "no-store")
        }
        return .seeOther(LabAddress(lab: id).path(Thumbnails.fileName, [("retry", String(retries + 1))]))
    }

    private func scene(_ request: Request, _ context: SiteContext) async throws -> Response {
        let attempt = host.attempt(try LabAddress(request, context).key(in: context))
        // If the attempt cannot be opened, its page says why.
        let picture = try? await attempt.read { live in
            ScenePicture(Stage(live.session, verdicts: live.currentVerdicts).rendered(RenderOptions()).file)
        }
        return (picture ?? .neutral).response(to: request, cacheControl: "no-store")
    }
}
