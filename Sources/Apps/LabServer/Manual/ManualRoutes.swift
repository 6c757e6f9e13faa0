import Hummingbird
import LabFormat
import LabHosting
import LabLibrary

/// The manual needs no sign-in, because it also explains how to get one.
enum ManualRoutes {
    static let path: String = "/docs"

    static func add(to router: SiteRouter, host: LabHost) {
        // All readers share one queue, so that they cannot crowd out learners.
        let queue = "\nmanual"
        router.get(path, for: .anonymous) { request, _ in
            let query = request.query["q"] ?? ""
            return .page(
                await host.render(for: queue) { query.isEmpty ? ManualPage.contents : ManualPage.results(for: query) })
        }
        @Sendable func page(named name: String) async throws -> String {
            guard let entry = Manual.entry(named: name) else { throw SiteError(.notFound, "Page not found.") }
            return await host.render(for: queue) { ManualPage.page(entry) }
        }
        router.get(path + "/:topic", for: .anonymous) { _, context in
            .page(try await page(named: context.parameters.require("topic")))
        }
        // With `:name`, the access rules would take the page for a lab.
        router.get(path + "/:topic/:page", for: .anonymous) { request, context in
            let topic = try context.parameters.require("topic")
            let name = try context.parameters.require("page")
            if topic == "images", let image = Manual.image(named: name) {
                return StaticFile(type: image.info.format.mediaType, bytes: image.bytes, isCompressible: false)
                    .response(to: request, cacheControl: "max-age=3600")
            }
            return .page(try await page(named: "\(topic)/\(name)"))
        }
    }
}
