import Classroom
import Foundation
import HTTPTypes
import Hummingbird
import LabFormat
import LabHosting
import LabLibrary
import LabServer
import LabViews
import Storage
import SystemIO

/// Uploading, downloading and removing the packs of a class.
struct PackRoutes: Sendable {
    enum Action: String {
        case choose, confirm, remove
    }

    private let services: SiteServices
    private let labs: LabProvider
    private let checks: PackCheckQueue
    private let jobs: JobRunner

    private static let unknown = SiteError(.notFound, "This version of the pack has been replaced or removed.")

    init(services: SiteServices, labs: LabProvider, checker: PackChecker, jobs: JobRunner) {
        (self.services, self.labs, self.jobs) = (services, labs, jobs)
        checks = PackCheckQueue(classes: ClassStore(labs.store), checker: checker)
    }

    func add(to router: SiteRouter) {
        let route = "\(ClassAddress.route)/packs"
        router.post(route, for: .instructor) { try await receive($0, $1) }
        router.get("\(route)/:pack", for: .instructor) { request, context in
            let notice = Notice(Change.self, in: request)
            return try await run(context) { try page(of: pack(in: $0), $0, notice: notice) }
        }
        router.post("\(route)/:pack", for: .instructor) { request, context in
            try await run(context, fields: try await services.forms.fields(of: request)) { try change($0) }
        }
        router.get("\(route)/:pack/file", for: .instructor) { _, context in
            try await run(context) { try download($0) }
        }
        router.get("\(route)/:pack/progress", for: .instructor) { _, context in
            try await run(context) { request in
                let pack = try pack(in: request)
                return .page(pack.state == .pending ? PackPage.meter(of: pack).source : "")
            }
        }
        jobs.poll(for: "packs", due: checks.dueJobs)
    }

    private func run(
        _ context: SiteContext, fields: FormFields = FormFields(""),
        _ handler: @escaping @Sendable (ClassRequest) throws -> Response
    ) async throws -> Response {
        try await services.handle(context, labs: labs, fields: fields, handler)
    }

    private func pack(in request: ClassRequest) throws -> UploadedPack {
        let id: Int64 = request.context.parameters.get("pack", as: Int64.self) ?? 0
        guard let pack = try request.classes.pack(id, in: request.labClass.id) else { throw Self.unknown }
        return pack
    }

    private func page(of pack: UploadedPack, _ request: ClassRequest, notice: Notice?) throws -> Response {
        guard pack.state != .retired else { throw Self.unknown }
        return .page(try PackPage(pack, request).html(notice: notice))
    }

    private func receive(_ request: Request, _ context: SiteContext) async throws -> Response {
        let upload: Result<MultipartForm, SiteError>
        do {
            upload = .success(try await services.forms.upload(of: request, maxBytes: PackForm.limit.bytes))
        } catch let error as SiteError {
            upload = .failure(error)
        }
        return try await run(context) { request in
            do {
                let id = try store(upload.get(), request)
                jobs.submit(checks.job)
                return .seeOther(request.address.pack(id))
            } catch let error as SiteError {
                return .page(try LabsPage(request).html(notice: Notice(problem: error.message)), status: error.status)
            }
        }
    }

    /// Only the archive is read here, within its limits. The check validates the files in it.
    private func store(_ form: MultipartForm, _ request: ClassRequest) throws -> Int64 {
        guard let file = form.files.first else { throw SiteError(.badRequest, "Choose a pack.") }
        let taught = try request.context.account.memberships.filter { $0.role >= .instructor }
        do {
            return try request.classes.addPack(
                file.bytes, fileName: file.name,
                to: request.labClass.id, taught: taught.map(\.labClass.id),
                clock: request.now)
        } catch let error as PlainError {
            throw SiteError(.badRequest, error.message)
        } catch StoreError.rejected(let message) {
            throw SiteError(.conflict, message)
        }
    }

    private func download(_ request: ClassRequest) throws -> Response {
        let pack = try pack(in: request)
        guard pack.state != .rejected else { throw SiteError(.notFound, "Rejected packs are not stored.") }
        return .download(try request.classes.content(ofPack: pack.id), named: pack.fileName, type: "application/zip")
    }

    private func change(_ request: ClassRequest) throws -> Response {
        let (pack, action) = (try pack(in: request), try request.staff.action(Action.self))
        switch (action, pack.state) {
        case (.choose, .current):
            let labs: [String] = pack.report?.allLabs(in: request.catalogue) ?? []
            let courses: [Course] = pack.report?.courses.compactMap(request.catalogue.course) ?? []
            let path: String = request.address.pack(pack.id)
            return try Decision(request: request, reason: "Lab assigned", path: path, tab: .labs).make {
                try request.classes.assign(request.catalogue.homework(labs, in: courses), to: request.labClass)
            } ?? .seeOther(path, notice: Change.packChosen)
        case (.confirm, .unconfirmed):
            try request.classes.confirmPack(pack.id, clock: request.now)
            return .seeOther(request.address.pack(pack.id))
        case (.remove, .current) where !request.fields.isConfirmed:
            return request.frame(.labs).ask(PackForm.removal(of: pack, request))
        case (.remove, .current), (.remove, .pending), (.remove, .unconfirmed), (.remove, .rejected):
            try request.classes.removePack(pack.id, clock: request.now)
            // If the pack is being checked, the job then notices that it is gone.
            if pack.state == .pending { jobs.submit(checks.job) }
            let outcome: Change = pack.state == .current ? .packRemoved : .packDiscarded
            return .seeOther(request.address.path("labs"), notice: outcome)
        default: throw Self.unknown
        }
    }
}

extension ClassAddress {
    func pack(_ id: Int64, _ part: String = "") -> String { path("packs/\(id)" + (part.isEmpty ? "" : "/\(part)")) }
}
