import Classroom
import Grading
import HTTPTypes
import Hummingbird
import LabHosting
import LabServer
import LabViews
import Storage

/// The preview of the grades, the corrections to it, and the download.
struct ExportRoutes: Sendable {
    let services: SiteServices
    let labs: LabProvider

    private enum Outcome: String, FormOutcome {
        case saved, review, roster

        var text: String {
            switch self {
            case .saved: "Saved."
            case .review: "Your changes are saved. Check the preview, then download."
            case .roster: "The export is now the class's roster."
            }
        }
    }

    func add(to router: SiteRouter) {
        let route = "\(ClassAddress.route)/grades"
        router.get(route, for: .instructor) { request, context in
            try await preview(context.membership, form: Self.form(of: request), Notice(Outcome.self, in: request))
        }
        router.post(route, for: .instructor, worksAfterEnd: true) { request, context in
            try await correct(request, context.membership)
        }
        router.get("\(route).csv", for: .instructor) { request, context in
            try await download(request, context.membership)
        }
        router.post("\(route)/roster", for: .instructor, worksAfterEnd: true) { request, context in
            try await replaceRoster(request, context.membership)
        }
        router.get("\(route)/people/:person", for: .instructor) { _, context in try await matchPage(context) }
    }

    private static func form(of request: Request) -> GradeExport.Format {
        request.query["form"].flatMap(GradeExport.Format.init) ?? .platform
    }

    private func preview(
        _ membership: Membership, form: GradeExport.Format = .platform, _ notice: Notice?,
        status: HTTPResponse.Status = .ok
    ) async throws -> Response {
        let html: String = try await services.query(for: membership.queue) { classes in
            let labClass = membership.labClass
            let export = try GradeExport(of: labClass, form: form, labs: labs, classes)
            let text: String? = export.table?.spreadsheetCSV
            // On a full disk, the download still works if the grades stay the same.
            if let text {
                try? classes.addPreview(text, grades: export.written, of: labClass.id, clock: WallTime.now())
            }
            let digest: String? = text.map(ClassStore.previewDigest)
            return ExportPage(membership: membership, export: export, digest: digest).html(notice: notice)
        }
        return .page(html, status: status)
    }

    /// Without the `preview` parameter, downloads the current grades.
    private func download(_ request: Request, _ membership: Membership) async throws -> Response {
        let (labClass, digest, form) = (membership.labClass, request.query["preview"], Self.form(of: request))
        let text: String? = try await services.query(for: membership.queue) { classes in
            var file = try digest.flatMap { try classes.preview($0, of: labClass.id, clock: WallTime.now()) }
            if file == nil {
                let export = try GradeExport(of: labClass, form: form, labs: labs, classes)
                file = export.table.map { ($0.spreadsheetCSV, export.written) }
            }
            guard let file, digest == nil || digest == ClassStore.previewDigest(of: file.text) else { return nil }
            // If this fails, the next preview only asks about more grades.
            try? classes.recordExport(of: file.grades, in: labClass.id)
            return file.text
        }
        guard let text else {
            let problem =
                digest == nil
                ? "Choose a column for every lab first."
                : "The grades have changed since your preview. Check the new preview, then download."
            return try await preview(membership, form: form, Notice(problem: problem), status: .conflict)
        }
        return .download(Array(text.utf8), named: "\(labClass.name) grades.csv", type: "text/csv; charset=utf-8")
    }

    private func correct(_ request: Request, _ membership: Membership) async throws -> Response {
        let fields = try await services.forms.fields(of: request)
        let (labClass, address) = (membership.labClass, ClassAddress(membership.labClass))
        let result: ExportCorrection.Result = try await services.query(for: membership.queue) { classes in
            guard let platform = try GradeExport(of: labClass, form: .platform, labs: labs, classes).platform else {
                return .refused("Upload an export of your platform's gradebook first.")
            }
            return try ExportCorrection(platform: platform, classID: labClass.id, classes: classes).apply(fields)
        }
        switch (result, fields["download"]) {
        case (.refused(let problem), _):
            return try await preview(membership, Notice(problem: problem), status: .badRequest)
        case (.unchanged, let digest?): return .seeOther(address.path("grades.csv", [("preview", digest)]))
        case (.changed, _?): return .seeOther(address.path("grades"), notice: Outcome.review)
        case (.changed(let section?), nil): return .seeOther(address.path("grades") + "#\(section)")
        case (.changed, nil), (.unchanged, nil): return .seeOther(address.path("grades"), notice: Outcome.saved)
        }
    }

    private func replaceRoster(_ request: Request, _ membership: Membership) async throws -> Response {
        let back = ClassAddress(membership.labClass).path("grades")
        do {
            let upload = try await RosterUpload(request, forms: services.forms)
            return try await services.query(for: membership.queue) { classes in
                try upload.respond(
                    for: membership, at: "grades/roster", back: back, notice: Outcome.roster, in: classes,
                    clock: WallTime.now())
            }
        } catch let error as SiteError where error.status == .badRequest {
            return try await preview(membership, Notice(problem: error.message), status: .badRequest)
        }
    }

    private func matchPage(_ context: SiteContext) async throws -> Response {
        let (membership, id) = (try context.membership, context.parameters.get("person", as: PersonID.self))
        let html: String? = try await services.query(for: membership.queue) { classes in
            let learners = try classes.members(of: membership.labClass.id).filter { $0.role == .learner }
            guard let index = learners.firstIndex(where: { $0.person.id == id }) else {
                throw SiteError(.notFound, "Learner not found.")
            }
            guard let file = try classes.roster(of: membership.labClass.id), let roster = IndexedRoster.of(file)?.roster
            else {
                return nil
            }
            let matching = RosterMatching(roster, members: learners)
            return MatchPage(
                membership: membership, person: learners[index].person, match: matching.matches[index], roster: roster,
                absent: matching.absent
            ).html
        }
        return html.map { .page($0) } ?? .seeOther(ClassAddress(membership.labClass).path("grades"))
    }
}
