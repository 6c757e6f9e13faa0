import LabHosting

/// The routes that run a sandbox. `shardlab serve` answers them in worker processes, where a crash does no harm.
struct SandboxRoutes: Sendable {
    let services: SiteServices
    let labs: LabProvider

    func add(to router: SiteRouter) {
        let host = services.host
        let views = ViewCommands(library: labs.library, isPreview: false)
        LabRoutes(host: host, forms: services.forms, views: views, images: .library(labs)).add(to: router)
        FinishRoutes(host: host, labs: labs, images: .library(labs)).add(to: router)
        SubmissionRoutes(host: host, labs: labs).add(to: router)
        ReviewRoutes(host: host, labs: labs).add(to: router)
        KeysRoutes(services: services).addPage(to: router)
        GuideRoutes(services: services, labs: labs).add(to: router)
        PictureRoutes(host: host, labs: labs).add(to: router)
    }
}
