import Classroom
import Foundation
import HTTPTypes
import Storage
import StoreTestSupport
import TestSupport
import Testing

@testable import LabServer
@testable import LabSites

@Suite("No route reveals what an assignment withholds")
struct AnswerKeyTests {
    private static let lines = [
        ":hint", ":solution", ":solution run", ":reveal 1", ":text", ":status", ":text 1", ":submit", ":wrong",
        ":write 1.1 So.",
    ]

    /// Ends the first step with a question of each other kind. Giving up then makes it an earlier step.
    private static let questions = """

        ```quiz points=0
        ask: Which key?
        options: [{ text: brass-key, right: true, why: secret-option }, { text: steel-key, why: It is bent. }]
        ```
        ```quiz points=2
        ask: Why?
        model: secret-model
        ```
        ```passed
        That was the secret-explanation.
        ```
        ## Leave {.reading}
        Close the door.
        """

    /// Whether a response treats the right option differently from the wrong one, apart from its number.
    private static func marksRightOption(_ body: String) -> Bool {
        let contexts = ["brass-key", "steel-key"].map { option in
            body.components(separatedBy: option).dropLast().map { before in
                let parts = String(before.suffix(200)).components(separatedBy: "class=\"option")
                return parts.count > 1 ? parts[parts.count - 1].filter { !$0.isNumber } : ""
            }
        }
        return contexts[0] != contexts[1]
    }

    /// The secrets in the responses to every route of a learner, with every mode and parameter.
    private func revealed(in lab: AssignedLab, classes: [ClassID]) async throws -> [String] {
        var found: Set<String> = []
        func read(_ answer: Site.Answer) {
            #expect(answer.status < 500)
            if Self.marksRightOption(answer.body) { found.insert("option") }
            found.formUnion(
                answer.body.components(separatedBy: "secret-").dropFirst().map { String($0.prefix(while: \.isLetter)) })
        }
        let variants = [
            "", "mode=challenge", "mode=demo", "seed=1", "mode=demo&seed=1", "course=vaults&mode=demo",
            "from=1&play=solution",
        ]
        let values = [
            "topic": "sample", "name": "vault", "id": "vaults", "question": "1.1", "class": "\(classes[0])",
            "person": lab.learner.id,
        ]
        let routes = lab.managed.site.site.router().rules.keys.map { route in
            (method: route.method, path: route.path.replacing(/\{(\w+)\}/) { values[String($0.1)] ?? "1" })
        }.sorted { ($0.path, $0.method.rawValue) < ($1.path, $1.method.rawValue) }
        let paths = routes.filter { $0.method == .get }.map(\.path).filter {
            $0.hasPrefix("/labs") || $0.hasPrefix("/courses")
        }
        for query in classes.flatMap({ id in variants.map { "?class=\(id)&\($0)" } }) {
            // The demo comes first, because it skips a question that a solution has answered.
            for kind in [.demonstrate]
                + LabAction.Kind.allCases.filter({ ![.again, .demonstrate, .giveUp].contains($0) }) + [.giveUp]
            {
                let presses = [String](repeating: "", count: kind == .demonstrate ? 4 : 1)
                for line in kind == .line ? Self.lines : presses {
                    read(
                        try await lab.send(
                            [
                                "do": kind.rawValue, "number": "1", "line": line, "value": "wrong", "question": "1.1",
                                "text": "So.",
                            ], query))
                }
            }
            for path in paths + ["/"] {
                read(try await lab.managed.get("\(path)\(query)&show=goal&line=db.&run=0&n=1&step=1", as: lab.learner))
            }
        }
        // The remaining routes take no mode. Those of staff are included, and signing out comes last.
        for (method, path) in routes where !paths.contains(path) || method == .post {
            read(
                try await method == .get
                    ? lab.managed.get(path, as: lab.learner) : lab.managed.post(path, [:], as: lab.learner))
        }
        return found.sorted()
    }

    @Test(arguments: [
        (AssignedLab.Kind.practice, ["answer", "blank", "explanation", "hint", "model", "option", "solution"]),
        (.homework, ["blank", "hint"]),
        (.exam, []),
    ])
    func eachPreset(preset: AssignedLab.Kind, allowed: [String]) async throws {
        let lab = try AssignedLab(adding: Self.questions)
        try lab.assign(preset)
        let found = try await revealed(in: lab, classes: [lab.managed.classID])
        #expect(found == allowed)
    }

    @Test(arguments: [(AssignedLab.Kind.homework, ["blank", "hint"]), (.exam, [])])
    func anotherClassOffersNothingMore(preset: AssignedLab.Kind, allowed: [String]) async throws {
        let lab = try AssignedLab(adding: Self.questions)
        try lab.assign(preset)
        #expect(try await revealed(in: lab, classes: [lab.joinSecondClass()]) == allowed)
    }

    @Test func anAssignmentWithoutDatesWithholdsOnlyModelAnswers() async throws {
        let lab = try AssignedLab(adding: Self.questions)
        let found = try await revealed(in: lab, classes: [lab.managed.classID])
        #expect(found == ["answer", "blank", "explanation", "hint", "option", "solution"])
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
