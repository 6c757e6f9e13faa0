import Classroom
import Foundation
import HTTPTypes
import Hummingbird
import LabHosting
import NIOCore
import Storage
import Testing

@testable import LabServer
@testable import LabSites

/// A site with courses and its first class, which has an instructor.
final class ManagedSite {
    struct User {
        let person: Person
        let headers: [String: String]

        var id: String { String(person.id) }
    }

    /// Would close an attribute and start an element.
    static let hostileName = #""><img src=x onerror='y'>&amp;"#

    let site: Site
    let classes: ClassStore
    let classID: ClassID
    let administrator: User
    let instructor: User

    /// - Parameter files: More labs and courses.
    init(files: [String: String] = [:], listsShippedLabs: Bool = false) throws {
        site = try Site.withCourses(
            learner: nil, access: .personalLinks(hostNames: []), adding: files, listsShippedLabs: listsShippedLabs)
        classes = ClassStore(site.host.store)
        classID = try #require(try classes.classes().first).id
        try classes.changeClass(classID) { $0.timeZone = "Europe/Berlin" }
        administrator = try Self.signIn(classes.setUp(clock: 0), classes)
        let person = try classes.addMember(named: "Teacher", role: .instructor, to: classID, clock: 0)
        instructor = try Self.signIn(#require(person), classes)
    }

    var labClass: LabClass { get throws { try #require(try classes.labClass(id: classID)) } }
    var schedule: Schedule { get throws { try classes.schedule(of: labClass) } }
    var names: [String] { get throws { try classes.members(of: classID).map(\.person.name) } }

    func path(_ part: String) -> String { "/classes/\(classID)/\(part)" }
    func path(of user: User) -> String { path("people/\(user.id)") }

    @discardableResult
    func add(_ name: String, as role: Role = .learner, to other: ClassID? = nil) throws -> User {
        let person = try classes.addMember(named: name, role: role, to: other ?? classID, clock: 0)
        return try Self.signIn(#require(person), classes)
    }

    func role(of user: User) throws -> Role? { try classes.member(user.person.id, of: classID)?.shownRole }

    func isSignedIn(_ user: User) async throws -> Bool { try await get("/classes", as: user).status == 200 }

    func get(_ path: String, as user: User? = nil) async throws -> Site.Answer {
        try await site.get(path, headers: (user ?? instructor).headers)
    }

    @discardableResult
    func post(_ path: String, _ fields: KeyValuePairs<String, String>, as user: User? = nil) async throws -> Site.Answer
    {
        try await post(path, fields: fields.map { ($0.key, $0.value) }, as: user)
    }

    @discardableResult
    func post(_ path: String, fields: [(String, String)], as user: User? = nil) async throws -> Site.Answer {
        let body = fields.map { "\(LabAddress.encoded($0))=\(LabAddress.encoded($1))" }.joined(separator: "&")
        return try await site.send(
            .post, path, (user ?? instructor).headers, RequestBody(buffer: ByteBuffer(string: body)))
    }

    /// Sends the form of a confirmation page.
    @discardableResult
    func confirm(_ page: Site.Answer, typing name: String? = nil, as user: User? = nil) async throws -> Site.Answer {
        let action = try #require(page.body.firstMatch(of: /class="confirmation card" method="post" action="(.*?)"/))
        var fields: [(String, String)] = page.body.matches(of: /type="hidden" name="(.*?)" value="(.*?)"/)
            .map { (String($0.1), String($0.2).replacing("&amp;", with: "&")) }
        if let name { fields.append(("name", name)) }
        return try await post(String(action.1), fields: fields, as: user)
    }

    /// Uploads a roster, and saves it as its preview shows it.
    @discardableResult
    func upload(_ body: [UInt8], headers: [String: String] = [:]) async throws -> Site.Answer {
        try await site.submitRoster(previewRoster(body, headers: headers), headers: instructor.headers)
    }

    func previewRoster(_ body: [UInt8], headers: [String: String] = [:]) async throws -> Site.Answer {
        let all = instructor.headers.merging(["Content-Type": Multipart.contentType]) { $1 }.merging(headers) { $1 }
        return try await site.send(.post, path("roster"), all, RequestBody(buffer: ByteBuffer(bytes: body)))
    }

    /// The person whom the link on a page signs in.
    func owner(ofLinkOn page: Site.Answer) throws -> Person? {
        #expect(page.headers[.cacheControl] == "no-store, no-transform")
        let token = try #require(page.body.firstMatch(of: /value="http:\/\/127.0.0.1:8137\/me\/(.*?)"/)).1
        return try classes.progress.person(withInvitation: String(token))
    }

    static func signIn(_ person: Person, _ classes: ClassStore) throws -> User {
        let token = try classes.progress.startSession(for: person.id, clock: WallTime.now())
        return User(person: person, headers: ["Cookie": "shardlab-8137=\(token)"])
    }
}

enum Multipart {
    static let boundary = "----Boundary7"
    static let contentType = "multipart/form-data; boundary=\(boundary)"

    /// Each part is the parameters of its disposition, and its content.
    static func body(_ parts: [(String, [UInt8])]) -> [UInt8] {
        var bytes: [UInt8] = []
        for (parameters, content) in parts {
            bytes += "--\(boundary)\r\nContent-Disposition: form-data; \(parameters)\r\n\r\n".utf8
            bytes += content + [13, 10]
        }
        return bytes + "--\(boundary)--\r\n".utf8
    }

    static func file(_ text: String, named name: String = "roster.csv") -> [UInt8] {
        body([("name=\"roster\"; filename=\"\(name)\"", Array(text.utf8))])
    }
}

extension Site.Answer {
    /// The value of the first hidden field with this name.
    func hidden(_ name: String) -> String {
        text(after: "name=\"\(name)\" value=\"", until: "\"")?.replacing("&amp;", with: "&") ?? ""
    }

    /// The text of the page's notice.
    var notice: String? { body.firstMatch(of: /id="notice"[^>]*>([^<]*)/).map { String($0.1) } }
}
