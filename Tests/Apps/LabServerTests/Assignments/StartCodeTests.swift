import Classroom
import Foundation
import HTTPTypes
import LabHosting
import Storage
import StoreTestSupport
import Testing

@testable import LabServer

@Suite("An exam with a start code")
struct StartCodeTests {
    private static let code = JoinCode("K7M-4QD")
    private static let second = "sample/two"

    private let lab: AssignedLab
    private var site: ManagedSite { lab.managed }
    private var staffPath: String { site.path("start-code/\(AssignedLab.id)") }

    init() throws {
        lab = try AssignedLab()
        try lab.assign(.exam) { $0.startCode = Self.code }
        let rules = try lab.rules
        try lab.managed.classes.changeSchedule(of: lab.managed.classID) { $0.assignments[Self.second] = rules }
    }

    private var attempts: Int { get throws { try site.classes.progress.summaries().count } }

    /// Presses Start, and follows the redirect that repeats the form.
    @discardableResult
    private func start(
        _ id: String = AssignedLab.id, code: String? = nil, as user: ManagedSite.User? = nil, on server: Site? = nil
    ) async throws -> Site.Answer {
        let server = server ?? site.site
        let headers = (user ?? lab.learner).headers
        var fields = ["do": "start"]
        fields[AssignmentPage.codeField] = code
        let answer = try await server.post("/labs/\(id)/assignment", fields, headers: headers, isFetched: false)
        guard answer.status == 307, let path = answer.headers[.location] else { return answer }
        return try await server.post(path, fields, headers: headers, isFetched: false)
    }

    @Test("It is accepted in any spelling", arguments: ["K7M-4QD", "k7m4qd", " k7 M 4qD "])
    func spelling(code: String) async throws {
        #expect(try await lab.get().body.contains("name=\"start-code\""))
        #expect(try await start(code: code).status == 303)
        try await lab.insert()
        #expect(try lab.grade() == "6 of 8")
    }

    @Test("A wrong one starts no clock", arguments: [nil, "", "-", "K7M-4QX", "K7M-4QDD", ManagedSite.hostileName])
    func wrongCode(code: String?) async throws {
        let page = try await start(code: code)
        #expect(page.status == 403)
        #expect(page.body.contains("name=\"start-code\""))
        #expect(try attempts == 0)
        #expect(try await start(code: "K7M-4QD").status == 303)
    }

    @Test("No other form gets around it", arguments: ["start", "line", "again", "check", "copy"])
    func plainPost(action: String) async throws {
        try lab.assign(.exam) {
            $0.startCode = Self.code
            $0.maxAttempts = nil
            $0.minutes = nil
        }
        let fields = ["do": action, "line": "1", "n": "0"]
        let answer = try await site.site.post(AssignedLab.path, fields, headers: lab.learner.headers, isFetched: false)
        #expect(answer.status == 409)
        #expect(try await !lab.get().body.contains("Fill it"))
        #expect(try attempts == 0)
    }

    @Test func itHoldsForEveryExamUntilItIsReplacedOnAnyServer() async throws {
        let other = site.site.second()
        let (late, quick) = (try site.add("Learner 08"), try site.add("Learner 09"))
        for user in [lab.learner, quick] { try await start(code: "K7M-4QD", as: user, on: other) }
        #expect(try await !site.get("/labs/\(Self.second)", as: quick).body.contains("name=\"start-code\""))
        #expect(try await start(Self.second, as: quick).status == 303)

        let assistant = try site.add("Assistant", as: .assistant)
        let shown = try await site.get(staffPath, as: assistant)
        #expect(shown.text(after: "class=\"code\"", ">") == "K7M-4QD")
        try await site.site.press("Replace the code", on: shown, headers: assistant.headers)
        let replaced = try #require(try lab.rules?.startCode)
        #expect(try site.schedule.assignments[Self.second]?.startCode == replaced)

        try await lab.insert()
        #expect(try await start(code: "K7M-4QD", as: late, on: other).status == 403)
        #expect(try await start(Self.second, on: other).status == 403)
        #expect(try await start(Self.second, code: replaced.description, on: other).status == 303)
    }

    @Test func aRetakeNeedsTheCurrentCode() async throws {
        try await start(code: "K7M-4QD")
        try await lab.type("1 + 1")
        try await site.post(staffPath, [:])
        try await site.confirm(site.post(lab.gradePath, ["do": "retake", "due": "2098-01-01T00:00"]))
        #expect(try await start().status == 403)
        #expect(try await start(code: lab.rules?.startCode?.description).status == 303)
        #expect(try attempts == 2)
    }

    @Test func wrongCodesAreLimitedForEachPerson() async throws {
        func enter(_ code: String, by user: ManagedSite.User, at clock: Int64) throws -> StartCodeRefusal? {
            try site.classes.enter(
                startCode: code, of: AssignedLab.id, in: site.classID, by: user.person.id, clock: clock)
        }
        let clock = WallTime.now() + 3_600
        for _ in 1...10 { #expect(try enter("AAA-AAA", by: lab.learner, at: clock) == .wrong) }
        #expect(try await start(code: "K7M-4QD").status == 429)
        #expect(try await start(code: "K7M-4QD", as: site.add("Learner 08")).status == 303)
        #expect(try enter("K7M-4QD", by: lab.learner, at: clock + 60) == nil)
    }

    @Test func learnersNeverGetIt() async throws {
        var texts = [try await lab.get().body, try await start(code: "K7M-4QX").body]
        try await start(code: "K7M-4QD")
        try await lab.insert()
        for part in ["", "/assignment", "/finish", "/submission"] { texts.append(try await lab.get(part).body) }
        for path in ["/", "/account", staffPath] { texts.append(try await site.get(path, as: lab.learner).body) }
        texts.append(try await site.get(site.path(of: lab.learner) + "/export").body)
        for text in texts { #expect(!text.contains(/K7M-?4QD/)) }
    }

    @Test func aCopiedClassGetsANewOne() throws {
        let copy = try site.classes.copy(site.labClass, named: "Spring", days: 182, clock: 0)
        let codes = try site.classes.schedule(of: copy).assignments.values.compactMap(\.startCode)
        #expect(codes.count == 2)
        #expect(Set(codes).count == 1)
        #expect(!codes.contains(Self.code))
    }

    @Test func theRulesKeepItAndAskBeforeRemovingIt() async throws {
        try await lab.saveRules(["minutes": "45"])
        #expect(try lab.rules?.startCode == Self.code)
        #expect(try await lab.saveRules(["exam": "", "minutes": ""]).body.contains("requires exam conditions"))
        let question = try await lab.saveRules(["start-code": ""])
        #expect(question.body.contains("from anywhere, without a code"))
        try await site.site.confirm(question, headers: site.instructor.headers)
        #expect(try lab.rules?.startCode == nil)
        // The other exam has the same window.
        try await lab.saveRules(["start-code": "on"])
        #expect(try lab.rules?.startCode == Self.code)
    }
}
