import Classroom
import Storage
import StoreTestSupport
import TestSupport
import Testing

@Suite("Finding, renaming and merging people")
struct PeopleTests {
    private let store: DataStore
    private let classes: ClassStore
    private let first: LabClass
    private let second: LabClass

    init() throws {
        store = try TestStore.open()
        classes = ClassStore(store)
        first = try classes.addClass(named: "First", clock: 1)
        second = try classes.addClass(named: "Second", clock: 1)
    }

    @discardableResult
    private func add(_ name: String, to labClass: LabClass, role: Role = .learner) throws -> Person {
        try #require(try classes.addMember(named: name, role: role, to: labClass.id, clock: 1))
    }

    private func rejection(_ body: () throws -> some Any) -> String {
        #expect(throws: StoreError.self) { _ = try body() }?.description ?? ""
    }

    @Test("Every former name finds the person, until somebody else has it")
    func formerNames() throws {
        let lou = try add("Luo", to: first)
        for name in ["Lou", " Lou  Reed "] { try store.rename(person: lou.id, to: name) }
        for name in ["luo", "Lou", "lou reed", "id:\(lou.id)"] {
            #expect(try store.person(named: name)?.name == "Lou Reed")
        }
        let other = try add("Luo", to: first)
        #expect(other.learner != lou.learner)
        #expect(try store.person(named: "Luo") == other)
        #expect(try store.argument(for: lou.learner) == "Lou Reed")
    }

    @Test("Namesakes are numbered in order, however their names are spelt")
    func namesakes() throws {
        let added: [String] = try store.write { db in
            try (1...11).map {
                try DataStore.addPerson(named: $0 == 1 ? "JOSE\u{301}" : "José", clock: 1, db).learner
            }
        }
        #expect(added == ["JOSÉ"] + (2...11).map { "José (\($0))" })
    }

    @Test("People are without a class from leaving their last one until they join another")
    func withoutClass() throws {
        let (ann, bo) = (try add("Ann", to: first), try add("Bo", to: first))
        let cy: Person = try store.addedPerson(learner: "Cy", clock: 1)
        try classes.set(.learner, of: bo.id, in: second.id, clock: 1)
        #expect(try classes.peopleWithoutClass() == [cy])
        for person in [ann, bo] { try classes.removeMember(person.id, from: first.id) }
        #expect(try classes.peopleWithoutClass() == [ann, cy])
        try store.merge(person: bo.id, into: cy.id)
        #expect(try classes.peopleWithoutClass() == [ann])
    }

    @Test("A new name cannot be a classmate's, empty or 'me'", arguments: ["BO", "\u{3164}", "Me"])
    func refusedName(name: String) throws {
        let ann = try add("Ann", to: first)
        try add("Bo", to: first)
        try add("Cy", to: second)
        #expect(!rejection { try store.rename(person: ann.id, to: name) }.isEmpty)
        for allowed in ["ANN", "Cy"] { try store.rename(person: ann.id, to: allowed) }
    }

    @Test("A name that two people share is refused with their ids")
    func ambiguous() throws {
        let people = try [first, second].map { try add("Wei Wang", to: $0) }
        let message = rejection { try store.person(named: "wei wang") }
        #expect(message.hasPrefix(#""wei wang" matches 2 people."#))
        #expect(message.contains("id:\(people[1].id) (Second, 0 attempts)"))
        #expect(try store.argument(for: people[1].learner) == "id:\(people[1].id)")
        #expect(rejection { try store.person(named: "id:7") }.hasPrefix("There is no learner"))
    }

    @Test("Staff without work are not learners, and the administrator does not hide a learner's name")
    func staff() throws {
        let learner = try add("Instructor", to: first)
        try add("Assistant", to: first, role: .assistant)
        try classes.setUp(clock: 1)
        #expect(try store.learners().map(\.person) == [learner.id])
        #expect(try store.person(named: "Instructor") == learner)
    }

    @Test("Classes, the later extension, the roster's row, links and sessions follow a merge")
    func merged() throws {
        let (lou, laptop) = (try add("Lou", to: first), try add("Laptop", to: first))
        try classes.set(.learner, of: laptop.id, in: second.id, clock: 1)
        try classes.setRosterKey("104", of: laptop.id, in: first.id)
        for (person, lab, due) in [(lou, "a", 10), (laptop, "a", 20), (lou, "b", 40), (laptop, "b", 30)] {
            try classes.setExtension(Int64(due), of: lab, for: person.id, in: first.id)
        }
        try classes.setExtension(50, of: "c", for: laptop.id, in: second.id)
        let (link, session) = (
            try store.addLink(for: laptop.id, clock: 1), try store.startSession(for: laptop.id, clock: 1)
        )

        try store.merge(person: laptop.id, into: lou.id)
        #expect(try classes.memberships(of: lou).map(\.labClass) == [first, second])
        #expect(try classes.members(of: first.id).map(\.rosterKey) == ["104"])
        #expect(try classes.schedule(of: first).extensions == [lou.id: ["a": 20, "b": 40]])
        #expect(try classes.schedule(of: second).extensions == [lou.id: ["c": 50]])
        #expect(try store.person(withLink: link) == lou && store.person(withCookie: session, clock: 1) == lou)
        #expect(try add("Laptop", to: first).learner != laptop.learner)
    }

    @Test("A merge never gives a link a higher role")
    func roles() throws {
        let (learner, assistant) = (try add("Lou", to: first), try add("Bo", to: second, role: .assistant))
        for other in [assistant, try classes.setUp(clock: 1)] {
            #expect(rejection { try store.merge(person: learner.id, into: other.id) }.contains("different roles"))
            #expect(rejection { try store.merge(person: other.id, into: learner.id) }.contains("different roles"))
        }
        #expect(rejection { try store.merge(person: learner.id, into: learner.id) }.contains("two different people"))
    }
}
