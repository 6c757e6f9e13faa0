import Grading
import Hummingbird
import LTI
package import LabHosting
import Logging
package import Storage

/// The site of `shardlab serve`.
package struct LabSite: Sendable {
    /// How the site authenticates requests.
    package enum Access: Sendable, Equatable {
        /// Everyone is the user of this machine, so only direct requests from this machine are answered.
        case owner
        /// Learners join with a name and sign in with their personal link. The names are those that the server is
        /// known by, besides its IP addresses.
        case personalLinks(hostNames: Set<String>)
    }

    package let monitor: Monitor
    package let jobs: JobRunner
    /// Without a token, only signed-in administrators can read the metrics.
    package var metricsToken: MetricsToken?
    /// Only set on a single-user site.
    package var drivers: DriverGateway?
    let host: LabHost
    let authenticator: Authenticator
    /// Replays uploads, and the attempts of a class that is verified.
    var grader: Grader
    var packChecker: PackChecker
    var platformKeys = KeySetCache()
    let labs: LabProvider
    let access: Access
    private let forms: FormReader
    private let workers: WorkerPool?

    /// - Parameters:
    ///   - workers: nil to run sandboxes in this process.
    ///   - uploadSeconds: how long a form may take to arrive.
    package init(
        labs: LabProvider, access: Access, workers: WorkerPool? = nil, uploadSeconds: Double = 30,
        trustedProxies: [AddressRange] = []
    ) {
        self.labs = labs
        grader = .workers(WorkerCommand(.replay, library: labs.library, isBackground: true))
        packChecker = .worker(WorkerCommand(.packCheck, library: labs.library, isBackground: true))
        self.workers = workers
        if let workers { EditionCheckRoutes.forward(from: labs, to: workers) }
        self.access = access
        host = LabHost(store: labs.store, source: .library(labs), addsLearners: access == .owner)
        monitor = Monitor(host: host, workers: workers)
        jobs = JobRunner(store: labs.store) { job, reason in
            Logger.server.error("A background job failed.", metadata: ["job": "\(job)", "reason": "\(reason)"])
        }
        forms = FormReader(timeoutSeconds: uploadSeconds)
        authenticator = Authenticator(
            access, services: SiteServices(host: host, forms: forms), trustedProxies: trustedProxies)
    }

    package func router() -> SiteRouter {
        let services = authenticator.services
        let monitoring = MonitoringRoutes(monitor: monitor, token: metricsToken)
        let router = SiteRouter.site(access, authenticator, monitoring: monitoring)
        monitoring.addHealth(to: router, services: services)
        if access != .owner {
            let assignments = AssignmentRoutes(services: services, labs: labs)
            router.add(middleware: AssignmentMiddleware(routes: assignments))
            assignments.add(to: router)
        }
        HomeRoutes(host: host, labs: labs, authenticator: authenticator).add(to: router)
        ImageRoutes(host: host, source: .library(labs)).add(to: router)
        if access != .owner {
            monitoring.addMetrics(to: router)
            ClassRoutes(services: services, labs: labs, grader: grader, jobs: jobs).add(to: router)
            PackRoutes(services: services, labs: labs, checker: packChecker, jobs: jobs).add(to: router)
            LTIRoutes(authenticator: authenticator, labs: labs, keys: platformKeys).add(to: router)
        }
        if access == .owner { DriverRoutes.addStatus(of: drivers, to: router) }
        // Middleware applies only to the routes that are added after it.
        if let drivers { router.add(middleware: DriverMiddleware(gateway: drivers)) }
        if let workers { router.add(middleware: WorkerMiddleware(workers: workers, forms: forms)) }
        SandboxRoutes(services: services, labs: labs).add(to: router)
        return router
    }
}

extension SiteRouter {
    /// A router with the middleware and the static files that every site needs.
    static func site(_ access: LabSite.Access, _ authenticator: Authenticator, monitoring: MonitoringRoutes? = nil)
        -> SiteRouter
    {
        let router = SiteRouter()
        if let monitor = monitoring?.monitor {
            router.add(middleware: RequestLogMiddleware(metrics: monitor.requests))
            router.add(middleware: DrainMiddleware(monitor: monitor))
        }
        router.add(middleware: SecurityHeadersMiddleware())
        router.add(middleware: CompressionMiddleware())
        router.add(middleware: ErrorPageMiddleware())
        monitoring?.addUnchecked(to: router)
        router.add(middleware: TextLimitMiddleware())
        router.add(middleware: SecurityMiddleware(hosts: HostRule(access)))
        router.add(middleware: AccessMiddleware(authenticator: authenticator))
        router.add(middleware: ConcurrencyMiddleware())
        router.add(middleware: HelpMiddleware(services: authenticator.services))
        router.addPageFiles()
        return router
    }

    /// Adds the routes of style sheets, scripts and the icon.
    func addPageFiles() {
        // Here the parameter is the file's name. In a debug build, Hummingbird traps if sibling parameters differ in name.
        get("/files/:version", for: .anonymous) { request, context in
            try Response.file(named: context.parameters.get("version") ?? "", for: request)
        }
        get("/files/:version/:name", for: .anonymous) { request, context in
            try Response.file(
                named: context.parameters.get("name") ?? "", version: context.parameters.get("version"), for: request)
        }
    }
}
