import Classroom
import Foundation
import Grading
import HTTPTypes
import Hummingbird
import LabHosting
import LabServer
import LabViews
import Storage

/// A request to one of the pages that manage classes, with access to the store. It is handled off the network threads.
struct StaffRequest {
    let context: SiteContext
    let visitor: Person
    /// The form of a POST; otherwise the query.
    var fields: FormFields
    let classes: ClassStore
    let labs: LabProvider
    /// Includes the visitor's packs.
    let catalogue: Catalogue
    let now = WallTime.now()

    /// The button that was pressed.
    func action<Action: RawRepresentable<String>>(_: Action.Type) throws -> Action {
        guard let action = fields["do"].flatMap(Action.init(rawValue:)) else {
            throw SiteError(.badRequest, "Unknown action.")
        }
        return action
    }

    /// The name of a person or a class in the field `name`.
    func name() throws -> String {
        guard let name = LearnerName.normalized(fields["name"] ?? "") else {
            throw SiteError(.badRequest, "Enter a name of \(LearnerName.limits).")
        }
        return name
    }

    func id<ID: LosslessStringConvertible>(_ field: String) -> ID? { fields[field].flatMap { ID($0) } }
}

/// A request below `/classes/:class`. It is a class, because it is large and every page and form holds it.
@dynamicMemberLookup
final class ClassRequest {
    let staff: StaffRequest
    let membership: Membership

    convenience init(_ staff: StaffRequest) throws { self.init(staff, try staff.context.membership) }

    private init(_ staff: StaffRequest, _ membership: Membership) {
        (self.staff, self.membership) = (staff, membership)
    }

    subscript<Value>(dynamicMember path: KeyPath<StaffRequest, Value>) -> Value { staff[keyPath: path] }

    var labClass: LabClass { membership.labClass }
    var address: ClassAddress { ClassAddress(labClass) }
    var dates: ClassDate { ClassDate(timeZone: labClass.timeZone) }
    var grader: ClassGrader { get throws { try staff.labs.grader(of: labClass) } }
    /// The attribute for the forms that an ended class refuses.
    var disabledAfterEnd: Markup { labClass.ended == nil ? "" : " disabled" }
    var isInstructor: Bool { membership.role >= .instructor }

    /// The roles that the visitor may give, and whose holders they may remove.
    var grantableRoles: [Role] { Role.allCases.filter { $0 < membership.role || staff.visitor.isAdministrator } }

    func with(_ fields: FormFields) -> ClassRequest {
        var staff: StaffRequest = staff
        staff.fields = fields
        return ClassRequest(staff, membership)
    }

    func frame(_ tab: ClassFrame.Tab) -> ClassFrame {
        let isChoosingRules = staff.context.endpointPath?.hasSuffix(ClassAddress.copyRulesPart) == true
        return ClassFrame(membership: membership, tab: tab, showsWaitingNotice: !isChoosingRules)
    }

    /// A member of the class. The error does not reveal whether the person exists outside the class.
    func member(_ id: PersonID?) throws -> Member {
        guard let id, let member = try staff.classes.member(id, of: labClass.id) else {
            throw SiteError(.notFound, "This person is not in the class.")
        }
        return member
    }

    /// The member in a path such as `/classes/1/people/7`.
    func memberInPath() throws -> Member { try member(staff.context.parameters.get("person", as: PersonID.self)) }

    /// The role in the field `role`.
    func grantedRole() throws -> Role {
        guard let role = staff.fields["role"].flatMap(Role.init(rawValue:)) else {
            throw SiteError(.badRequest, "Choose a role.")
        }
        guard grantableRoles.contains(role) else {
            throw SiteError(.forbidden, "Only an administrator can appoint an \(role.rawValue).")
        }
        return role
    }
}

extension SiteServices {
    /// Handles a request below `/classes/:class`. Its packs are read from the store and not from a cache, because a
    /// pack's check may just have finished.
    func handle(
        _ context: SiteContext, labs: LabProvider, fields: FormFields = FormFields(""),
        _ handler: @escaping @Sendable (ClassRequest) throws -> Response
    ) async throws -> Response {
        let (visitor, labClass) = (try context.visitor.person, try context.membership.labClass)
        return try await query(for: visitor.learner) { classes in
            let catalogue = try labs.includingPacks(of: labClass).catalogue()
            let staff = StaffRequest(
                context: context, visitor: visitor, fields: fields, classes: classes, labs: labs, catalogue: catalogue)
            return try handler(ClassRequest(staff))
        }
    }
}

extension Member {
    /// The member's role, including administrator, which is not stored with the class.
    var shownRole: Role { person.isAdministrator ? .administrator : role }
}
