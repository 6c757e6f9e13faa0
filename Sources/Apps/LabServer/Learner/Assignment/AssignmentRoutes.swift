import Classroom
import Grading
import HTTPTypes
import Hummingbird
import LabEngine
import LabFormat
import LabHosting
import Storage

/// The page with a learner's rules and grade for a lab, and its form for a start code.
struct AssignmentRoutes: Sendable {
    let services: SiteServices
    let labs: LabProvider

    static let part = "assignment"

    func add(to router: SiteRouter) {
        router.get("\(LabAddress.route)/\(Self.part)", for: .signedIn, skipping: .assignmentRules) {
            request, context -> Response in
            let address = try LabAddress(request, context)
            guard context.classChoices.isEmpty else {
                return .page(MessagePage.classChoice(context.classChoices, for: address, part: Self.part))
            }
            return try await page(address, context)
        }
        router.post("\(LabAddress.route)/\(Self.part)", for: .signedIn) { try await start($0, $1) }
        router.get("\(LabAddress.route)/\(Countdown.part)", for: .signedIn) { request, context -> Response in
            let end: Int64? = try LabAddress(request, context).limits(of: context.visitor).end
            return .text(end.map { String($0 - WallTime.now()) } ?? "")
        }
    }

    /// Takes the start code, and then has the browser send the same form to the lab's page.
    private func start(_ request: Request, _ context: SiteContext) async throws -> Response {
        let address = try LabAddress(request, context)
        let visitor = try context.visitor
        let typed = try await services.forms.fields(of: request)[AssignmentPage.codeField]
        if let own = visitor.enrolment, own.lacksStartCode {
            guard let typed else { return try await page(address, context, status: .forbidden) }
            let refusal = try await services.query(for: visitor.person.learner) {
                try $0.enter(
                    startCode: typed, of: address.lab, in: own.classID, by: visitor.person.id, clock: WallTime.now())
            }
            if let refusal {
                let status: HTTPResponse.Status = refusal == .wrong ? .forbidden : .tooManyRequests
                return try await page(address, context, status: status, refusal: refusal)
            }
        }
        var response = Response.seeOther(address.path())
        response.status = .temporaryRedirect
        return response
    }

    func page(
        _ address: LabAddress, _ context: SiteContext, status: HTTPResponse.Status = .ok,
        refusal: StartCodeRefusal? = nil
    ) async throws -> Response {
        let visitor: Visitor = try context.visitor
        guard let enrolment = visitor.enrolment else {
            throw SiteError(.notFound, "This lab is not assigned in any of your classes.")
        }
        let html: String = try await services.query(for: visitor.person.learner) { _ in
            AssignmentPage(
                lab: try labs.including(context.packs).edition(of: address.lab).lab, address: address, visitor: visitor,
                enrolment: enrolment, grade: try labs.grade(of: visitor, lab: address.lab, quotesAnswers: true),
                now: WallTime.now(), refusal: refusal
            ).html
        }
        return .page(html, status: status)
    }

    /// The mode that a URL without one opens, if that is not lab mode.
    func firstMode(_ address: LabAddress, _ context: SiteContext) async throws -> Mode? {
        guard let assignment = try context.visitor.enrolment?.assignment else { return nil }
        let modes: [Mode] = try await services.query { _ in
            assignment.gradedModes(of: try labs.including(context.packs).edition(of: address.lab).lab)
        }
        return modes.first { $0 != .lab }
    }
}
