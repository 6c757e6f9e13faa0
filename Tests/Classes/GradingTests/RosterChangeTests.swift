import Classroom
import SimKernel
import Storage
import StoreTestSupport
import Testing

@testable import Grading

@Suite("Grades follow people from one roster to the next")
struct RosterChangeTests {
    private static let students = 10..<18

    /// Each student has namesakes, and the first four share an e-mail address.
    private func export(of students: [Int], format: Int) -> RosterFile {
        let header = [
            "Student,ID,SIS User ID,Section", "First name,Last name,ID number,Email address",
            "First name,Last name,ID number",
        ][format]
        let rows = students.map { id in
            let name = ["Wang", "Lee"][id % 2]
            let address = "u\(max(id, 13))@example.edu"
            return ["\"\(name), Wei\",\(id),S\(id),A", "Wei,\(name),S\(id),\(address)", "Wei,\(name),S\(id)"][format]
        }
        return RosterFile(name: "a.csv", bytes: Array(([header] + rows).joined(separator: "\n").utf8), uploaded: 0)
    }

    @Test(arguments: 1...12 as ClosedRange<UInt64>)
    func confirmedPointsNeverReachAnotherEntry(seed: UInt64) throws {
        var generator = Generator(seed: seed)
        func draw(_ count: Int) -> Int { Int(generator.next() % UInt64(count)) }
        let classes = ClassStore(try TestStore.open())
        let classID = try classes.addClass(named: "Fall", clock: 0).id
        let people = try ["Wei Wang", "Wei Lee", "Wei Wang 2", "Nickname"].map {
            try #require(try classes.addMember(named: $0, to: classID, clock: 0)).id
        }
        var confirmed: [PersonID: Int] = [:]
        var neverDropped: Set<Int> = []
        for _ in 0..<20 {
            var enrolled: [Int] = []
            for id in Self.students where id == 17 || draw(3) > 0 { enrolled.insert(id, at: draw(enrolled.count + 1)) }
            let file = export(of: enrolled, format: draw(3))
            let roster = try Roster(file)
            try classes.replaceRoster(with: file, of: classID)
            neverDropped.formIntersection(enrolled)

            let person = people[draw(people.count)]
            let position = draw(enrolled.count)
            try classes.setRosterKey(roster.entries[position].key, of: person, in: classID)
            if let old = confirmed.updateValue(enrolled[position], forKey: person) { neverDropped.remove(old) }
            neverDropped.insert(enrolled[position])

            // A learner's points are the number of the student whom they were confirmed as.
            let rows = try classes.members(of: classID).compactMap { member in
                confirmed[member.person.id].map {
                    Gradebook.Row(
                        id: member.person.name, name: member.person.name, rosterKey: member.rosterKey,
                        scores: ["t/a": .init(points: Double($0), of: 20)])
                }
            }
            let gradebook = Gradebook(labs: [.init(id: "t/a", title: nil, maxPoints: 20)], rows: rows)
            let table = try ImportPlan(gradebook, roster: roster).table().rows
            let exported = table.dropFirst(roster.platform == .canvas ? 2 : 1)
            for row in exported { try #require(row.contains("S\(row.last ?? "")")) }
            try #require(neverDropped.isSubset(of: exported.compactMap { Int($0.last ?? "") }))
        }
    }

    @Test(arguments: 1...12 as ClosedRange<UInt64>)
    func exportedPointsNeverReachANamesake(seed: UInt64) throws {
        var generator = Generator(seed: seed)
        let classes = ClassStore(try TestStore.open())
        let classID = try classes.addClass(named: "Fall", clock: 0).id
        // "Wang Wei" is a second account.
        for (clock, name) in zip(Int64(0)..., ["Wei Wang", "Wang Wei", "Wei Lee"]) {
            _ = try classes.addMember(named: name, to: classID, clock: clock)
        }
        var graded: [PersonID: Int] = [:]
        for _ in 0..<20 {
            let enrolled = [14, 15].map { $0 + 2 * Int(generator.below(2)) }
            let file = export(of: enrolled, format: Int(generator.below(3)))
            let roster = try Roster(file)
            try classes.replaceRoster(with: file, of: classID)
            let members = try classes.members(of: classID)
            let downloads = generator.below(3) == 0
            for (member, match) in zip(members, RosterMatching(roster, members: members).matches) {
                let student = match.entry.flatMap { roster.position(ofKey: $0.key) }.map { enrolled[$0] }
                if member.person.name == "Wang Wei" {
                    try #require(student == nil)
                } else if let earlier = graded[member.person.id] {
                    try #require([nil, earlier].contains(student))
                } else {
                    try #require(student != nil)
                    if downloads { graded[member.person.id] = student }
                }
            }
            let rows = members.map {
                Gradebook.Row(
                    id: String($0.person.id), name: $0.person.name, rosterKey: $0.rosterKey, joined: $0.joined,
                    scores: ["t/a": .init(points: 5, of: 20)])
            }
            let gradebook = Gradebook(labs: [.init(id: "t/a", title: nil, maxPoints: 20)], rows: rows)
            if downloads { try classes.recordExport(of: ImportPlan(gradebook, roster: roster).written, in: classID) }
        }
        #expect(graded.count == 2)
    }

    @Test(arguments: [
        ["Ann,Lee,16,x@example.edu", "Bob,Roy,15,x@example.edu"],
        ["Ann,Lee,16,x@example.edu", "Cy,Fox,14,c@example.edu", "Bob,Roy,15,x@example.edu"],
        ["Ann,Lee,,\nAnn,Lee,,", "Ann,Lee,,"],
    ])
    func anAddressOrANameIsNotInherited(exports: [String]) throws {
        let classes = ClassStore(try TestStore.open())
        let classID = try classes.addClass(named: "Fall", clock: 0).id
        let person = try #require(try classes.addMember(named: "Ann Lee", to: classID, clock: 0))
        for rows in exports {
            let text = "First name,Last name,ID number,Email address\n" + rows
            let file = RosterFile(name: "a.csv", bytes: Array(text.utf8), uploaded: 0)
            let roster = try Roster(file)
            try classes.replaceRoster(with: file, of: classID)
            if rows == exports[0] { try classes.setRosterKey(roster.entries[0].key, of: person.id, in: classID) }
            let match = RosterMatching(roster, members: try classes.members(of: classID)).matches[0]
            #expect((match == .dropped) == (rows != exports[0]))
        }
    }

    @Test func aKeyFromAnotherKindOfExportNeedsTheSameName() throws {
        let roster = try Roster(export(of: [14, 16], format: 1))
        let people: [RosterMatching.Person] = [
            .init(name: "Wei Wang", rosterKey: "s16"), .init(name: "Wei Wang", rosterKey: "9", identifier: "S14"),
            .init(name: "Wei Lee", rosterKey: "s16"),
        ]
        let expected: [RosterMatch] = [.chosen(roster.entries[1]), .chosen(roster.entries[0]), .dropped]
        #expect(RosterMatching(roster, people: people).matches == expected)
    }
}
