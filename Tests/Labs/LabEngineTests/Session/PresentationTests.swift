import LabFormat
import LabSandbox
import Testing

@testable import LabEngine

@Suite("What front ends may show of a step")
struct PresentationTests {
    private static let quantity = """
        ```quantity
        value: count
        unit: items
        label: are in ${place}
        atLeast: 1 + 1
        marks: items
        ```
        """

    private static let text = """
        ---
        title: Shop
        description: Fill a shop.
        scene: shards
        difficulty: beginner
        minutes: 5
        modes: [lab, demo, challenge, expert]
        sandbox: { shards: 1 }
        variables:
          place: { pick: [north] }
        ---

        ## Fill it

        ```step
        minutes: 5
        parts: [web, "${place}"]
        help: words
        ```

        Do not use `sh.addShardToZone`. `sh.stopBalancer()` is fine.

        ```shell given "Counts in ${place}."
        const size = () => db.items.countDocuments()
        ```

        ```shell
        db.items.insertOne({})
        db.items.insertOne({})
        ```

        ```shell solution
        sh.stopBalancer()
        sh.addShard("${place}")
        db.items.insertOne({})
        db.items.insertMany([{}])
        db.items.countDocuments()
        wait("1s")
        ```

        ```check points=1 "Two items"
        const count = db.items.countDocuments()
        count >= 2   // Insert more.
        ```

        \(quantity)

        ```check keep points=1 "No waste"
        db.waste.countDocuments() == 0
        ```

        ```quiz points=5
        ask: How many?
        answer: 7
        ```
        """

    private func start(_ text: String = Self.text, mode: Mode = .lab) throws -> Session {
        let parsed = parseLab(text: text, path: "labs/t/shop.md")
        try #require(parsed.diagnostics == [])
        return try Session(#require(parsed.lab), identity: SessionIdentity(lab: "t/shop", learner: "ann"), mode: mode)
    }

    @Test func planHasTheKeysWithVariablesReplaced() throws {
        let session = try start()
        #expect(session.plan.lab.description == "Fill a shop.")
        #expect(session.step.scene == "shards" && session.step.parts == ["web", "north"])
        #expect(session.step.code.contains(#"sh.addShard("north")"#) && session.step.code.contains("db.waste"))
        #expect(session.step.nodes.contains { if case .given(_, "Counts in north.") = $0 { true } else { false } })
    }

    @Test func theSolvedStateNeedsShowGoal() throws {
        let text = Self.text.replacing("help: words", with: "showGoal: true")
        #expect(try start().solvedState == nil)
        #expect(try Mode.allCases.filter { try start(text, mode: $0).solvedState != nil } == [.lab, .demo])
    }

    @Test func aQuantityUsesTheConstantsOfItsCheck() throws {
        var session = try start()
        _ = session.handle(.runShown(1))
        #expect(
            session.currentVerdicts.map(\.quantity?.sentence) == [
                "1 item are in north (goal: at least 2 items)", nil, nil,
            ])
        #expect(session.quantities(in: session.stepStartSandbox).map(\.value) == [0])
    }

    @Test(arguments: [
        "null", "0 / 0", "'seven'", "db.items.findOne({ no: 1 }).size", "(() => { while (true) {} })()",
        "db.items.drop()",
    ])
    func aFaultyQuantityHasNoValueAndChangesNothing(value: String) throws {
        var session = try start(Self.text.replacing("value: count", with: "value: \(value)"))
        var plain = try start(Self.text.replacing(Self.quantity, with: ""))
        for input in [Input.check, .runShown(1), .runShown(2), .answer(1, "7"), .check] {
            _ = session.handle(input)
            _ = plain.handle(input)
        }
        #expect(session.isFinished && session.journal == plain.journal)
        #expect(session.currentVerdicts[0].quantity?.value == nil)
    }

    @Test(arguments: [
        ("count >= 2", "count", 2.0, true), ("true && (1 + 2 >= count)", "count", 3, false),
        ("count == 0", "count", 0, false), ("count > 0 && count <= 9", "count > 0 ? count : null", 9, false),
        ("[count].length >= 4", "([ count ]?.length)", 4, true),
    ])
    func aQuantityTakesItsLimitFromItsCheck(assertion: String, value: String, limit: Double, isMinimum: Bool) throws {
        let text = Self.text.replacing("atLeast: 1 + 1\n", with: "").replacing("count >= 2", with: assertion)
        let quantity = try start(text.replacing("value: count", with: "value: \(value)")).currentVerdicts[0].quantity
        #expect(quantity?.limit == limit)
        #expect(quantity?.isMinimum == isMinimum)
    }

    @Test func aLimitWithoutAValueHidesTheQuantity() throws {
        #expect(try start(Self.text.replacing("1 + 1", with: "null")).currentVerdicts[0].quantity == nil)
    }

    @Test func digestsIgnorePresentation() throws {
        var bare = Self.text.replacing(Self.quantity, with: "").replacing(#" "Counts in ${place}.""#, with: "")
        bare.replace(/(description|scene|parts): .*\n/, with: "")
        #expect(try start().journal.header == start(bare).journal.header)
    }

    @Test func adviceFollowsAMistake() throws {
        var checked = try start()
        _ = checked.handle(.runShown(1))
        #expect(!checked.isDoneUnchecked && !checked.showsAdvice)
        var broken = checked
        _ = checked.handle(.check)
        _ = checked.handle(.undo(1))
        _ = broken.handle(.command("db.waste.insertOne({})"))
        #expect(checked.showsAdvice && broken.showsAdvice)
    }

    @Test(arguments: [
        (Mode.lab, [String]()), (.challenge, [".insertMany", "sh.addShard"]),
        (.expert, [".insertMany", ".insertOne", "sh.addShard"]),
    ])
    func hiddenMethodsFollowTheMode(mode: Mode, hidden: [String]) throws {
        var session = try start(mode: mode)
        #expect(session.hiddenMethods == hidden)
        _ = session.handle(.solution(run: false))
        #expect(session.hiddenMethods == [])
    }

    @Test func identicalLinesAreMarkedSeparately() throws {
        var session = try start()
        func marks(after input: Input) -> [Bool] {
            _ = session.handle(input)
            return [session.hasRun(line: 1), session.hasRun(line: 2)]
        }
        #expect(marks(after: .runShown(2)) == [false, true])
        #expect(marks(after: .command(" db.items.insertOne({})")) == [true, true])
        #expect(marks(after: .undo(1)) == [false, true])
    }

    @Test func theShownCostOfAWrongAnswerEqualsItsDeduction() throws {
        var session = try start()
        for cost in [3, 1, 1, 0] {
            let before = session.value(ofQuiz: 1)
            #expect(session.costOfWrongAnswer(quiz: 1) == cost)
            _ = session.handle(.answer(1, "8"))
            #expect(session.value(ofQuiz: 1) == before - cost)
        }
        #expect(try start(mode: .demo).costOfWrongAnswer(quiz: 1) == 0)
        #expect(try start().costOfWrongAnswer(quiz: 2) == 0)
    }

    @Test(arguments: [
        (13.04, "%", 25.0, "13 % x (goal: at least 25 %)"), (24.996, "%", 25, "24.996 % x (goal: at least 25 %)"),
        (12_400, "", 1e6, "12,400 x (goal: at least 1,000,000)"), (2.5, "$", 3, "$2.50 x (goal: at least $3)"),
        (1, "queries", 2, "1 query x (goal: at least 2 queries)"), (1, "ms", -0.5, "1 ms x (goal: at least -0.5 ms)"),
        (1e300, "s", 1, "1e+300 s x (goal: at least 1 s)"),
    ])
    func sentences(value: Double, unit: String, limit: Double, text: String) {
        #expect(Quantity(value: value, unit: unit, label: "x", limit: limit, isMinimum: true).sentence == text)
    }

    @Test(arguments: ["Busiest shard", "p95 latency"])
    func aNameComesBeforeItsFigure(label: String) {
        var quantity = Quantity(value: 34, unit: "%", label: label, limit: 50, isMinimum: false)
        #expect(quantity.sentence == "\(label): 34 % (goal: at most 50 %)")
        quantity.value = nil
        #expect(quantity.sentence == "\(label): not measured yet (goal: at most 50 %)")
    }

    @Test func aMaximumOfZeroAndAMissingValue() {
        var quantity = Quantity(value: 0, unit: "parcels", label: "left", limit: 0, isMinimum: false)
        #expect(quantity.sentence == "0 parcels left (goal: 0)")
        quantity.value = nil
        #expect(quantity.sentence == "Not measured yet")
    }

    @Test(arguments: [(24.0, 12.0, 0.5), (12, 12, 1), (3, 0, 0), (0, 0, 1)])
    func progressTowardsAMaximum(value: Double, limit: Double, progress: Double) {
        #expect(Quantity(value: value, unit: "", label: "", limit: limit, isMinimum: false).progress == progress)
    }
}
