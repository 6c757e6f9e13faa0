import Classroom
import Foundation
import HTTPTypes
import Storage
import StoreTestSupport
import TestSupport
import Testing

@testable import LabServer

@Suite("No route reveals what an assignment withholds")
struct AnswerKeyTests {
    private static let lines = [
        ":hint", ":solution", ":solution run", ":reveal 1", ":text", ":status", ":submit", ":wrong",
    ]

    /// The secrets in the responses to every route of a learner, with every mode and parameter.
    private func revealed(in lab: AssignedLab, classes: [ClassID]) async throws -> [String] {
        var found: Set<String> = []
        func read(_ answer: Site.Answer) {
            #expect(answer.status < 500)
            found.formUnion(
                answer.body.components(separatedBy: "secret-").dropFirst().map { String($0.prefix(while: \.isLetter)) })
        }
        let variants = [
            "", "mode=challenge", "mode=demo", "seed=1", "mode=demo&seed=1", "course=vaults&mode=demo",
            "from=1&play=solution",
        ]
        let values = ["topic": "sample", "name": "vault", "id": "vaults"]
        let paths = RouteTable.audiences.filter { $0.key.method == .get && [.signedIn, .anonymous].contains($0.value) }
            .map(\.key.path).filter { $0.hasPrefix("/labs") || $0.hasPrefix("/courses") }.sorted()
            .map { $0.replacing(/\{(\w+)\}/) { values[String($0.1)] ?? "1" } }
        for query in classes.flatMap({ id in variants.map { "?class=\(id)&\($0)" } }) {
            // The demo comes first, because it skips a question that a solution has answered.
            for kind in [.demonstrate]
                + LabAction.Kind.allCases.filter({ ![.again, .demonstrate, .giveUp].contains($0) }) + [.giveUp]
            {
                let presses = [String](repeating: "", count: kind == .demonstrate ? 4 : 1)
                for line in kind == .line ? Self.lines : presses {
                    read(
                        try await lab.send(["do": kind.rawValue, "number": "1", "line": line, "value": "wrong"], query))
                }
            }
            for path in paths + ["/"] {
                read(try await lab.managed.get("\(path)\(query)&show=goal&line=db.&run=0&n=1", as: lab.learner))
            }
        }
        return found.sorted()
    }

    @Test(arguments: [
        (Assignment.Preset.practice, ["answer", "blank", "hint", "solution"]), (.homework, ["blank", "hint"]),
        (.exam, []),
    ])
    func eachPreset(preset: Assignment.Preset, allowed: [String]) async throws {
        let lab = try AssignedLab()
        try lab.assign(preset)
        let found = try await revealed(in: lab, classes: [lab.managed.classID])
        #expect(found == allowed)
    }

    @Test(arguments: [(Assignment.Preset.homework, ["blank", "hint"]), (.exam, [])])
    func anotherClassOffersNothingMore(preset: Assignment.Preset, allowed: [String]) async throws {
        let lab = try AssignedLab()
        try lab.assign(preset)
        #expect(try await revealed(in: lab, classes: [lab.joinSecondClass()]) == allowed)
    }

    @Test func solutionsWaitForTheLastExtension() async throws {
        let (lab, now) = (try AssignedLab(), WallTime.now())
        try lab.assign(.homework) { $0.due = now - 60 }
        let classmate = try lab.managed.add("Learner 08").person.id
        try lab.managed.classes.setExtension(now + 86_400, of: AssignedLab.id, for: classmate, in: lab.managed.classID)
        #expect(try await lab.get("?mode=demo").status == 403)
        try lab.managed.classes.setExtension(now - 30, of: AssignedLab.id, for: classmate, in: lab.managed.classID)
        #expect(try await lab.get("?mode=demo").status == 200)
    }
}
