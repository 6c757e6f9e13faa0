import Classroom
import Foundation
import HTTPTypes
import Hummingbird
import LabHosting
import LabServer
import Storage

/// The page on which an instructor follows what is sent to the class's platform, and its buttons.
struct PassbackRoutes: Sendable {
    enum Action: String, FormOutcome {
        case send, roster, replace
        case replaceAll = "replace-all"

        var text: String {
            switch self {
            case .send: "All grades are being compared with the platform. Those that are missing there will be sent."
            case .roster: "The roster is being updated."
            case .replace: "The grade on the platform will be replaced."
            case .replaceAll: "The grades on the platform will be replaced."
            }
        }
    }

    /// The JSON status for scripts and monitoring.
    private struct Status: Encodable {
        struct Roster: Encodable {
            let members: Int?
            let problem: String?
        }

        let waiting, sent, refused, kept: Int
        let isIdle: Bool
        let problem: String?
        let roster: Roster

        init(_ report: PassbackReport) {
            (waiting, sent) = (report.count(.waiting), report.count(.sent))
            (refused, kept) = (report.count(.refused), report.count(.kept))
            (isIdle, problem) = (report.isIdle, report.outage?.problem)
            roster = Roster(members: report.lists[.roster]?.length, problem: report.lists[.roster]?.problem)
        }
    }

    static let part = "platform"

    let services: SiteServices
    let labs: LabProvider

    func add(to router: SiteRouter) {
        router.get("\(ClassAddress.route)/\(Self.part)", for: .instructor) { request, context in
            let membership: Membership = try context.membership
            let notice = Notice(Action.self, in: request)
            let before: Int64? = request.query["before"].flatMap { Int64($0) }
            return try await run(membership) { classes, platform in
                let catalogue: Catalogue = try labs.includingPacks(of: membership.labClass).catalogue()
                let page = try PassbackPage(
                    membership, platform: platform, catalogue: catalogue, classes, before: before)
                return .page(page.html(notice: notice))
            }
        }
        router.get("\(ClassAddress.route)/\(Self.part).json", for: .instructor) { _, context in
            let membership: Membership = try context.membership
            return try await run(membership) { classes, _ in
                let status = Status(try classes.passbackReport(of: membership.labClass.id))
                return .download(try JSONEncoder().encode(status), named: "platform.json", type: "application/json")
            }
        }
        router.post("\(ClassAddress.route)/\(Self.part)", for: .instructor) { request, context in
            let membership: Membership = try context.membership
            let fields: FormFields = try await services.forms.fields(of: request)
            return try await run(membership) { classes, _ in try Self.perform(fields, in: membership.labClass, classes)
            }
        }
    }

    private func run(
        _ membership: Membership, _ body: @escaping @Sendable (ClassStore, RegisteredPlatform) throws -> Response
    ) async throws -> Response {
        try await services.query(for: membership.queue) { classes in
            guard let platform = try classes.platform(of: membership.labClass.id) else {
                throw SiteError(.notFound, "This class does not belong to a learning platform.")
            }
            return try body(classes, platform)
        }
    }

    private static func perform(_ fields: FormFields, in labClass: LabClass, _ classes: ClassStore) throws -> Response {
        guard let action = fields["do"].flatMap(Action.init) else { throw SiteError(.badRequest, "Unknown action.") }
        switch action {
        case .send: try classes.sendAgain(in: labClass.id, now: classes.clock())
        case .roster: try classes.request(.roster, of: labClass.id)
        case .replaceAll: try classes.replaceKeptGrades(in: labClass.id, only: nil, now: classes.clock())
        case .replace:
            guard let item = Int64(fields["item"] ?? ""), let person = PersonID(fields["person"] ?? "") else {
                throw SiteError(.badRequest, "Choose a grade to replace.")
            }
            try classes.replaceKeptGrades(in: labClass.id, only: (item, person), now: classes.clock())
        }
        return .seeOther(ClassAddress(labClass).path(part), notice: action)
    }
}
