import Classroom
import HTTPTypes
import LabHosting
import Storage
import StoreTestSupport
import TestSupport
import Testing

@testable import LabServer

/// A server whose class has an assistant and two learners, who are all signed in.
struct SmallClass {
    struct Member {
        let id: PersonID
        let headers: [String: String]
    }

    static let lab = "/labs/sample/shop"

    let site: Site
    let classes: ClassStore
    let labClass: LabClass
    let assistant: Member
    let first: Member
    let second: Member

    var path: String { "/classes/\(labClass.id)" }

    /// - Parameter deadlines: the labs of the class; by default it has all.
    init(deadlines: [String: Int64?]? = nil, adding files: [String: String] = [:]) async throws {
        let site = try Site.withCourses(learner: nil, access: .personalLinks(hostNames: []), adding: files)
        let classes = ClassStore(site.host.store)
        var labClass = try #require(classes.classes().first)
        labClass.timeZone = "Europe/Berlin"
        try classes.changeClass(labClass.id) { $0 = labClass }
        if let deadlines { try classes.setAssignments(deadlines, of: labClass.id, hasAllLabs: false) }
        (self.site, self.classes, self.labClass) = (site, classes, labClass)
        assistant = try await Self.add("Assistant", as: .assistant, to: labClass, on: site)
        first = try await Self.add("Learner <i>07</i>", as: .learner, to: labClass, on: site)
        second = try await Self.add("Learner 08", as: .learner, to: labClass, on: site)
    }

    static func add(_ name: String, as role: Role, to labClass: LabClass, on site: Site) async throws -> Member {
        let store = site.host.store
        let person = try #require(try ClassStore(store).addMember(named: name, role: role, to: labClass.id, clock: 0))
        let token = try store.addLink(for: person.id, clock: 0)
        let cookie = try #require(await site.get("/me/\(token)").headers[.setCookie])
        return Member(id: person.id, headers: ["Cookie": String(cookie.prefix { $0 != ";" })])
    }

    @discardableResult
    func ask(_ text: String, by learner: Member? = nil, at lab: String = Self.lab) async throws -> Site.Answer {
        try await site.post("\(lab)/help", ["do": "ask", "text": text], headers: (learner ?? first).headers)
    }

    func openRequests() throws -> [HelpRequest] { try classes.openHelpRequests(in: labClass.id) }

    /// The read-only page of a learner's work on the lab.
    func work(of learner: Member, _ suffix: String = "") async throws -> Site.Answer {
        try await site.get("\(path)/people/\(learner.id)\(Self.lab)\(suffix)", headers: assistant.headers)
    }
}
