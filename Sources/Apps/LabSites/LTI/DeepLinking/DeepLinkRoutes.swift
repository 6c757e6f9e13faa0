import Classroom
import Grading
import HTTPTypes
import Hummingbird
import LTI
import LabFormat
import LabHosting
import LabServer
import LabViews
import Storage
import SystemIO

/// Deep linking: shows an instructor the labs, and returns links to the chosen ones to the platform.
struct DeepLinkRoutes: Sendable {
    static let path = "/lti/deep-link"

    let services: SiteServices
    let labs: LabProvider

    func add(to router: SiteRouter) {
        router.post(Self.path, for: .anonymous) { request, context -> Response in
            let fields: FormFields = try await services.forms.fields(of: request)
            return try await services.query(for: context.anonymousOwner(of: request)) {
                try complete(fields, $0, context)
            }
        }
    }

    func picker(for launch: VerifiedLaunch) async throws -> Response {
        let selection = try LabSelection(launch, clock: WallTime.now())
        return try await services.query(for: launch.person.learner) { classes in
            Self.response(try page(for: selection, classes).html(), selection)
        }
    }

    private func page(for selection: LabSelection, _ classes: ClassStore) throws -> LabPickerPage {
        let schedule = try classes.schedule(of: selection.labClass)
        let catalogue = try labs.including(schedule.packs.map { [$0] } ?? []).catalogue()
        let exams = try schedule.orderedExams.map { exam in
            let points = try labs.grader(for: schedule).maximum(ofColumn: exam.id, in: schedule, now: WallTime.now())
            return LabPickerPage.ListedExam(
                id: exam.id, title: catalogue.title(of: exam.id, in: schedule), points: points,
                minutes: schedule.rules(of: exam.id)?.minutes ?? 0)
        }
        return LabPickerPage(
            selection: selection, catalogue: catalogue, groups: LabGroup.all(in: catalogue, outsideExamsOf: schedule),
            exams: exams)
    }

    private func complete(_ fields: FormFields, _ classes: ClassStore, _ context: SiteContext) throws -> Response {
        let selection = try LabSelection(fields, classes: classes, clock: WallTime.now())
        if fields["do"] == "cancel" { return try returning([], for: selection, classes) }
        let picker: LabPickerPage = try page(for: selection, classes)
        let ticked = Set(fields.all("lab"))
        let exams = picker.exams.filter { ticked.contains($0.id) }
        let chosen: [String] = picker.catalogue.ordered(ticked.intersection(picker.groups.flatMap(\.labs)))
        let count = exams.count + chosen.count
        let problem: String? =
            if count < ticked.count {
                "A lab that you chose is no longer available. Choose again."
            } else if count == 0 {
                "Choose a lab first."
            } else if count > 1, !selection.request.acceptsMultiple {
                "The platform accepts only one lab here."
            } else {
                nil
            }
        if let problem { return Self.response(picker.html(problem: problem), selection, status: .badRequest) }
        try classes.assign(picker.catalogue.homework(chosen), to: selection.labClass)
        let links: [DeepLink] = chosen.compactMap { picker.catalogue.labs[$0] }.map(ListedLab.init(linking:)).map {
            DeepLink(lab: $0.id, title: $0.title, points: Double($0.points), url: context.toolURLs.launch)
        }
        let examLinks = exams.map {
            DeepLink(lab: $0.id, title: $0.title, points: $0.points, url: context.toolURLs.launch)
        }
        return try returning(examLinks + links, for: selection, classes)
    }

    /// A form that posts the signed response to the platform.
    private func returning(_ links: [DeepLink], for selection: LabSelection, _ classes: ClassStore) throws -> Response {
        let clock: Int64 = WallTime.now()
        let claims: JSON = selection.request.response(
            with: links, to: selection.platform.platform, nonce: Token.random(), clock: clock)
        let form: Markup = """
            <form method="post" action="\(url: selection.request.returnURL)" data-submit>
              \(Markup.hidden("JWT", try classes.signingKey(clock: clock).sign(claims)))
              <p class="buttons"><button class="main">Continue</button></p>
            </form>
            """
        return Self.response(LTIPage.page("Returning to your course", content: form), selection)
    }

    /// A hosted Canvas shows the frame on the school's own host, which may appear only in the return URL.
    private static func response(_ page: String, _ selection: LabSelection, status: HTTPResponse.Status = .ok)
        -> Response
    {
        let origins: [Origin] = selection.platform.platform.origins + [selection.request.returnOrigin]
        var response: Response = .secretPage(page)
        response.status = status
        return response.allowing(frames: .origins(origins), formsTo: origins)
    }
}
