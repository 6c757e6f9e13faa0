import Classroom
import Foundation
import LTI
import Storage
import StoreTestSupport
import SystemIO
import TestSupport
import Testing

@Suite("People and classes from a platform")
struct PlatformTests {
    private static let roles = "http://purl.imsglobal.org/vocab/lis/v2/"

    private let filled: FilledStore
    private let platform: Int64
    private var classes: ClassStore { filled.classes }

    init() throws {
        filled = try FilledStore()
        platform = try #require(try filled.classes.platforms().first).id
    }

    @discardableResult
    private func launch(
        _ subject: String, name: String? = "Ann Lee", as role: String = "Learner", in context: String = "c1",
        nonce: String = Token.random(), clock: Int64 = 100
    ) throws -> AcceptedLaunch {
        let core = "https://purl.imsglobal.org/spec/lti/claim/"
        let claims: JSON = [
            "sub": .string(subject), "name": name.map(JSON.string) ?? .null, "nonce": .string(nonce),
            core + "deployment_id": "1", core + "context": ["id": .string(context), "title": "Databases"],
            core + "roles": [.string("\(Self.roles)membership#\(role)")],
        ]
        return try classes.accept(Launch(verified: claims), from: platform, expires: clock + 10, clock: clock)
    }

    @Test(
        arguments: [
            (["membership#Learner", "institution/person#Instructor", "system/person#Administrator"], .learner),
            (["membership#Instructor", "membership/Instructor#TeachingAssistant"], .assistant),
            (["membership/Instructor#TeachingAssistant"], .assistant),
            (["membership#Learner", "membership/Instructor#TeachingAssistant"], .learner),
            (["membership#Instructor", "membership#Learner"], .instructor), (["membership#Administrator"], .instructor),
            (["membership#Mentor"], nil), (["institution/person#Administrator"], nil), ([], nil),
        ] as [([String], Role?)])
    func onlyRolesInTheCourseCount(roles: [String], expected: Role?) {
        #expect(Role(platformRoles: roles.map { Self.roles + $0 }) == expected)
    }

    @Test func aContextIsAClosedClassAndACopyIsAnother() throws {
        let (first, again, copy) = (try launch("u1"), try launch("u1"), try launch("u1", in: "c2"))
        #expect(first.labClass == again.labClass && first.labClass.id != copy.labClass.id)
        #expect(first.labClass.admission == .closed && first.labClass.name == "Databases")
        #expect(first.person == copy.person)
    }

    @Test func aNonceWorksOnceAndIsDeletedLater() throws {
        try launch("u1", nonce: "n")
        #expect(throws: LTIError.self) { try launch("u2", nonce: "n", clock: 110 + Launch.maxSkewSeconds) }
        try launch("u1", clock: 10_000)
        #expect(try filled.counts()["used_nonce"] == 1 && filled.counts()["platform_user"] == 1)
    }

    @Test func namesakesAreDifferentPeopleWithDifferentNames() throws {
        let classID: ClassID = try launch("u0", name: "Teacher", as: "Instructor").labClass.id
        let local = try #require(try classes.addMember(named: "Ann Lee", to: classID, clock: 1))
        try launch("u1", in: "c2")
        let names: [String?] = ["Ann Lee", "ann  lee", nil, " ", "\u{200B}", String(repeating: "x", count: 500)]
        for (index, name) in names.enumerated() {
            #expect(try launch("u\(index + 1)", name: name).person.id != local.id)
        }
        let members: [String] = try classes.members(of: classID).map(\.person.name)
        #expect(Set(members.map(LearnerName.key)).count == 8 && members.contains("Participant (3)"), "\(members)")
        #expect(members.allSatisfy { LearnerName.normalized($0) == $0 })
    }

    @Test func aNameFollowsThePlatformOnlyWhenItChangesThere() throws {
        let person: Person = try launch("u1", name: nil).person
        #expect(try launch("u1").person.name == "Ann Lee")
        try filled.store.rename(person: person.id, to: "Annie")
        #expect(try launch("u1").person.name == "Annie" && launch("u1", name: nil).person.name == "Annie")
        try launch("u2", name: "Ann Ray")
        #expect(try launch("u1", name: "Ann Ray").person.name == "Ann Ray (2)")
    }

    @Test func aRoleFollowsThePlatform() throws {
        let accepted: AcceptedLaunch = try launch("u1", as: "Administrator")
        #expect(try classes.roles(of: accepted.person.id) == [accepted.labClass.id: .instructor])
        #expect(!accepted.person.isAdministrator)
        try launch("u1")
        #expect(try classes.roles(of: accepted.person.id) == [accepted.labClass.id: .learner])
        #expect(throws: LTIError.self) { try launch("u2", as: "Mentor") }
    }

    @Test("A link does not open a later class or role", arguments: [("Instructor", "c1"), ("Learner", "c2")])
    func links(role: String, context: String) throws {
        let person: PersonID = try launch("u1").person.id
        let (link, session) = (
            try filled.store.addLink(for: person, clock: 1), try filled.store.startSession(for: person, clock: 1)
        )
        try launch("u1")
        #expect(try filled.store.person(withLink: link) != nil)
        try launch("u1", as: role, in: context)
        #expect(
            try filled.store.person(withLink: link) == nil && filled.store.person(withCookie: session, clock: 2) == nil)
        let later: String = try filled.store.startSession(for: person, clock: 1)
        try launch("u1", in: "c3")
        #expect(try filled.store.person(withCookie: later, clock: 2) != nil)
    }

    @Test func mergeRemovalAndDeletion() throws {
        let accepted: AcceptedLaunch = try launch("u1")
        let classID: ClassID = accepted.labClass.id
        let local = try #require(try classes.addMember(named: "Annie", to: classID, clock: 1))
        try filled.store.merge(person: accepted.person.id, into: local.id)
        #expect(try launch("u1").person == local)
        try classes.removeMember(local.id, from: classID)
        #expect(try launch("u1").person == local && classes.member(local.id, of: classID) != nil)
        try classes.deleteMember(local.id, of: classID)
        let new: Person = try launch("u1").person
        #expect(new.id != local.id)
        try classes.removePlatform(platform)
        #expect(try classes.member(new.id, of: classID) != nil && filled.counts()["platform_member"] == 0)
    }

    @Test func theLaunchingClassSetsTheDeadline() throws {
        for (context, due) in [("c1", 500), ("c2", 900)] as [(String, Int64)] {
            try classes.setAssignments(["t/base": due], of: launch("u1", in: context).labClass.id)
        }
        #expect(try classes.enrolment(of: launch("u1", in: "c1").person, lab: "t/base")?.cutoffs.due == 500)
        #expect(try classes.enrolment(of: launch("u1", in: "c2").person, lab: "t/base")?.cutoffs.due == 900)
    }

    @Test func aRegistrationCodeWorksOnceAndExpires() throws {
        let (code, late) = (try classes.addRegistrationCode(clock: 0), try classes.addRegistrationCode(clock: 0))
        #expect(try !filled.contains(code))
        #expect(try classes.takeRegistrationCode(code, clock: 1) != nil)
        #expect(try classes.takeRegistrationCode(code, clock: 1) == nil)
        #expect(try classes.takeRegistrationCode(late, clock: ClassStore.registrationCodeHours * 3_600) == nil)
    }

    @Test func aRegistrationIsNeverReplaced() throws {
        var other: LearningPlatform = try #require(try classes.platform(id: platform)).platform
        other.jwksURL = "https://other.example.org/keys"
        #expect(throws: StoreError.self) { try classes.register(other, clock: 2) }
    }

    @Test func onlyThePlatformItselfCanRepeatARegistration() throws {
        let stored: LearningPlatform = try #require(try classes.platform(id: platform)).platform
        var (repeated, otherKeys, otherHost) = (stored, stored, stored)
        repeated.deployments = ["new"]
        otherKeys.jwksURL += "/other"
        otherHost.serviceOrigins = ["https://other.example.org"]
        for other in [otherKeys, otherHost] {
            #expect(throws: StoreError.self) { try classes.registerOrUpdate(other, clock: 2) }
        }
        let updated: RegisteredPlatform = try classes.registerOrUpdate(repeated, clock: 2)
        #expect(updated.id == platform && updated.platform.deployments == stored.deployments + ["new"])
    }

    @Test func rotationKeepsOnePreviousKey() throws {
        let first: String = try classes.signingKey(clock: 5).id
        let second: String = try classes.rotateKey(clock: 5).id
        #expect(try classes.publishedKeys(clock: 5).map(\.id) == [second, first])
        let third: String = try classes.rotateKey(clock: 1).id
        #expect(try classes.publishedKeys(clock: 5).map(\.id) == [third, second])
    }
}
