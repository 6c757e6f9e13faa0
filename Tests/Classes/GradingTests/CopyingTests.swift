import Classroom
import LabEngine
import LabFormat
import LabLibrary
import SimKernel
import Storage
import StoreTestSupport
import Testing

@testable import Grading

@Suite("Signs of copying")
struct CopyingTests {
    private static let lab = """
        ---
        title: Stock
        difficulty: beginner
        minutes: 20
        modes: [lab]
        sandbox: { shards: 1 }
        variables:
          depot: { pick: [north, south-2, east, west] }
          crates: { int: [1000, 9000] }
        ---

        ## Count

        ```step
        minutes: 20
        ```

        Store ${crates} crates. Try `db.t.find({ a: 1 })`, `db.t.find({ b: 1 })` and `db.t.find({ c: "${depot}" })`.

        ```shell
        db.t.countDocuments({ depot: "${depot}" })
        ```

        ```check points=3 "It is there"
        db.t.countDocuments() == 1   // Nothing is there.
        ```

        ```quiz points=2
        ask: How many bottles are there, with 7 in a crate?
        answer: ${crates} * 7
        ```

        ```shell solution
        db.t.insertOne({ depot: "${depot}", crates: ${crates} })
        ```
        """

    private let room: Classroom
    private let classes: ClassStore
    private let labClass: LabClass
    private let texts: LogicTexts
    private let lab: Lab

    init() throws {
        room = try Classroom()
        try room.write(Self.lab, to: "labs/t/stock.md")
        classes = ClassStore(room.store)
        labClass = try classes.addClass(named: "Databases", labs: room.library.ids())
        texts = try room.library.texts(of: "t/stock")
        lab = try PlayableLab.edition(texts).lab
    }

    /// Enters the commands and the wrong answers, solves the lab, and returns the right answer.
    @discardableResult
    private func play(
        _ name: String, _ commands: [String] = [], wrong: [String] = [], pause: Int64 = 90, attempt: Int = 1
    ) throws -> String {
        _ = try classes.addMember(named: name, to: labClass.id, clock: 0)
        var session = try Session(lab, identity: SessionIdentity(lab: lab.id, learner: name, attempt: attempt))
        let solution = session.demonstration.compactMap(session.input)
        var inputs: [Input] = [.runShown(1), .check, .runShown(1)]
        inputs += commands.map { .command(session.plan.replaced($0)) }
        inputs += wrong.map { .answer(1, $0) } + solution + [.check]
        let saved = try room.store.begin(session.journal.header, texts: texts, clock: Classroom.monday)
        for (index, input) in inputs.enumerated() {
            let previous = session.journal.lines.last
            _ = session.handle(input, clock: Classroom.monday + Int64(index) * pause)
            try room.store.append(try #require(session.journal.lines.last), after: previous, to: saved)
        }
        try #require(session.isFinished)
        return String(7 * (try #require(Int(session.plan.replaced("${crates}")))))
    }

    /// Verifies the class, and returns each sign's kind by the names in it.
    private func signs() throws -> [[String]: [CopyingSign.Kind]] {
        try classes.queueVerification(
            of: classes.attempts(in: labClass.id).map(\.attempt.id), in: labClass.id, clock: 0)
        try ClassReplayer(classes: classes, grader: .inProcess(GradingEditions(library: room.library))).run(labClass.id)
        let items = try ReplayItem.all(of: labClass, in: classes)
        let found = try #require(LabCopying.find(among: items, of: labClass.id, in: classes).first)
        #expect(found.work.count == items.count)
        let people = try classes.members(of: labClass.id).map(\.person)
        return Dictionary(grouping: found.signs) { sign in
            sign.places.compactMap { place in people.first { $0.id == found.work[place.work].person }?.name }
        }.mapValues { $0.map(\.kind) }
    }

    private func unusual(_ word: String, count: Int = 5) -> [String] {
        (1...count).map { "db.t.find({ \(word): \($0), at: \"${depot}\" })" }
    }

    @Test("In a class of 200, only the planted copies are listed")
    func generatedClass() throws {
        var random = Generator(seed: 7)
        try room.store.transaction {
            let commonMistake = try play("Lucky")
            for number in 0..<187 {
                let explored = (0..<6).map { _ in "db.t.find().limit(\(random.next() % 150))" }
                try play(
                    "Learner \(number)", [[], unusual("obvious", count: 3), explored][number % 3],
                    wrong: number % 10 == 0 ? [commonMistake] : [], pause: 30 + Int64(random.next() % 200))
            }
            // Only these two try the lines in the text.
            for name in ["Reader 1", "Reader 2"] {
                try play(name, ["db.t.find({a:25})", "db.t.find({ b: 1.5 });", "db.t.find({c: '${depot}'})"])
            }
            let earlier = try play("Repeater", unusual("again"))
            try play("Repeater", unusual("again"), wrong: [earlier], pause: 1, attempt: 2)
            let answer = try play("Ann", unusual("ann"))
            try play("Guesser", wrong: ["1", answer])

            try play("Copy of Ann", unusual("ann"))
            try play("Bo", unusual("bo"))
            let disguised = unusual("bo", count: 4).reversed().map {
                $0.replacing(" ", with: "").replacing("\"", with: "'")
            }
            try play("Copy of Bo", disguised + unusual("padding"))
            for name in ["Ring 1", "Ring 2"] { try play(name, unusual("ann", count: 3)) }
            try play("Borrower", wrong: [answer])
            try play("Sprinter", pause: 2)
        }
        #expect(try classes.members(of: labClass.id).count == 200)
        var found = try signs()
        let fast = found.removeValue(forKey: ["Sprinter"])
        #expect(fast?.map { if case .fast(10, _) = $0 { true } else { false } } == [true])
        let expected: [[String]: [CopyingSign.Kind]] = [
            ["Ann", "Copy of Ann"]: [.sameCommands(count: 5)], ["Bo", "Copy of Bo"]: [.sameCommands(count: 4)],
            ["Ring 1", "Ann"]: [.sameCommands(count: 3)], ["Ring 2", "Ann"]: [.sameCommands(count: 3)],
            ["Borrower", "Ann"]: [.othersAnswer(learners: 1)],
        ]
        #expect(found == expected)
    }

    @Test("An upload is compared with the work of everybody but its owner")
    func uploads() throws {
        try play("Ann")
        let file = NewUpload(name: "work", bytes: Array(try room.prepare("Ann", lab: lab.id).text.utf8))
        _ = try classes.add([file], to: labClass.id, clock: 0)
        #expect(try signs().isEmpty)
        let other = try #require(try classes.addMember(named: "Bo", to: labClass.id, clock: 0))
        try classes.assign(classes.uploads(in: labClass.id), to: other.id)
        #expect(try signs() == [["Ann", "Bo"]: [.sameRecording]])
    }

    @Test("verify lists the signs in files, and long work has a bounded fingerprint")
    func files() throws {
        let commands = unusual(String(repeating: "long", count: 50), count: 60)
        let answer = try play("Ann", commands)
        try play("Bo", commands, wrong: [answer])
        for name in ["Ann", "Bo"] { try room.submit(name, lab: lab.id) }
        let batch = VerifiedBatch(try room.verify())
        #expect(batch.remarks.first?.contains("(Bo). The same 50 unusual commands, such as db.t.find({ long") == true)
        #expect(
            batch.remarks.last?.hasSuffix("(Ann). A wrong answer that was right for 1 other learner: \(answer)") == true
        )
        #expect(try JSONLine.encode(batch.results[0].fingerprint).utf8.count < 10_000)
    }
}
