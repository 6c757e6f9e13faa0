import Classroom
import Hummingbird
import LTI
import LabServer
import Storage
import SystemIO

/// A deep linking request that an instructor has yet to answer.
///
/// It travels in the picker's form as a signed ticket, so it needs no cookie and any server can complete it.
struct LabSelection: Sendable {
    private static let purpose = "selection of labs"
    private static let lifetimeSeconds: Int64 = 2 * 60 * 60
    private static let notAllowed = LTIError("Only an instructor of the course can add labs to it.")

    let request: DeepLinkRequest
    let platform: RegisteredPlatform
    let labClass: LabClass
    let ticket: String

    init(_ launch: VerifiedLaunch, clock: Int64) throws(LTIError) {
        guard launch.role >= .instructor else { throw Self.notAllowed }
        (request, platform, labClass) = (try DeepLinkRequest(launch.launch), launch.platform, launch.labClass)
        let claims: JSON = [
            "request": request.json, "class": .string(String(labClass.id)), "person": .string(String(launch.person.id)),
        ]
        ticket = platform.tickets.issue(claims, for: Self.purpose, expires: clock + Self.lifetimeSeconds)
    }

    /// Restores the selection from the picker's form. The instructor may have lost their role since it was shown.
    init(_ fields: FormFields, classes: ClassStore, clock: Int64) throws {
        guard let id = fields["platform"].flatMap({ Int64($0) }), let platform = try classes.platform(id: id) else {
            throw LTIError("The platform is not registered.")
        }
        ticket = fields["ticket"] ?? ""
        let claims: JSON = try platform.tickets.claims(of: ticket, for: Self.purpose, clock: clock)
        let number: (String) -> Int64 = { claims[$0].string.flatMap { Int64($0) } ?? 0 }
        guard let labClass = try classes.labClass(id: ClassID(number: number("class"))),
            let member = try classes.member(PersonID(number: number("person")), of: labClass.id),
            member.shownRole >= .instructor
        else { throw Self.notAllowed }
        (request, self.platform, self.labClass) = (try DeepLinkRequest(claims["request"]), platform, labClass)
    }
}
