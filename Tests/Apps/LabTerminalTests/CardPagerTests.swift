import LabEngine
import LabFormat
import LabViews
import Testing

@testable import LabTerminal

@Suite("Cards at a terminal")
struct CardPagerTests {
    private static let lab = """
        ---
        title: The Shop
        difficulty: beginner
        minutes: 5
        modes: [lab]
        sandbox: { shards: 1 }
        ---
        Welcome.

        ## Fill it
        ```step
        minutes: 5
        ```
        Add [tea](scene:chunks), e.g. green. Watch [the shard](watch:shard-01), e.g. its bar.
        It is *cheap.* **[The dots](watch:)** are items.

        Watch [the router](watch:router).
        ```shell
        db.items.insertOne({ _id: "tea" })
        ```
        ```quiz points=0
        ask: Will a second tea fit?
        predict: true
        text: never
        after: db.items.countDocuments()
        ```
        It never fits, so count.
        ```shell
        db.items.countDocuments()
        ```
        Add coffee.
        ```check points=2 "Two items"
        db.items.countDocuments() == 2   // Add more.
        ```
        """

    private struct Learner {
        private static let surface = Surface(width: 200)
        var session: Session
        var pager: CardPager
        var room = 100

        init(_ text: String = CardPagerTests.lab) throws {
            let lab = try #require(parseLab(text: text, path: "labs/sample/shop.md").lab)
            session = try Session(lab, identity: SessionIdentity(lab: lab.id, learner: "ann"))
            pager = CardPager(session)
        }

        func page(isRepeated: Bool = false) -> String {
            var pager = pager
            return pager.page(session, on: Self.surface, room: room, isRepeated: isRepeated).joined(separator: "\n")
        }

        /// What is shown after the line's own output.
        @discardableResult mutating func type(_ line: String) -> String {
            guard case .input(let input) = pager.meaning(of: TypedLine(line), in: session) else {
                return pager.turn(in: session, on: Self.surface, room: room).joined(separator: "\n")
            }
            let effects = session.handle(input)
            return pager.lines(after: effects, in: session, on: Self.surface, room: room).joined(separator: "\n")
        }
    }

    @Test func eachActionShowsTheNextCard() throws {
        var learner = try Learner()
        #expect(learner.page().contains("Welcome.") && !learner.page().contains("tea"))
        #expect(learner.type("").contains("\n\nAdd tea, e.g. green. It is cheap.\n\n  [1] db.items"))
        #expect(learner.type("1 + 1") == "")
        #expect(learner.type(":1").contains("Will a second tea fit?"))
        #expect(
            learner.page(isRepeated: true).contains("Welcome.") && !learner.page(isRepeated: true).contains("never"))
        #expect(learner.type(":answer yes").contains(":2 to run it"))
        #expect(learner.type(":2").contains("[ ] Two items"))
        #expect(learner.type("db.items.insertOne({})").contains("[x] Two items"))
        #expect(learner.type(":undo").contains("Add coffee."))
        learner.pager = CardPager(learner.session)
        #expect(learner.page().contains("Add coffee.") && !learner.page().contains("Welcome."))
    }

    @Test func aFailedCommandKeepsItsCard() throws {
        var learner = try Learner()
        learner.type("")
        learner.type("db.items.insertOne({ _id: 'tea', n: 1 })")
        #expect(learner.type(":1") == "\n:1 to run it   :undo   Enter to continue   :help\n")
        #expect(learner.type("").contains("Will a second tea fit?"))
    }

    @Test func enterRunsACommandAndANumberAnswers() throws {
        var learner = try Learner()
        #expect(learner.type("").contains("Enter or :1 to run it"))
        for line in ["2", "", "1 + 1", "2"] { learner.type(line) }
        #expect(
            learner.session.journal.lines.map(\.input) == [
                .command("2"), .runShown(1), .command("1 + 1"), .answer(1, "2"),
            ])
    }

    @Test func aChangeDrawsTheSceneIfTheCardSaysToWatch() throws {
        var learner = try Learner()
        #expect(learner.type("db.items.insertOne({})") == "")
        learner.type("")
        #expect(learner.type("sh.addShard('north')").contains("north"))
        #expect(learner.type("db.items.find()") == "")
    }

    @Test func aStepBeginsWithItsSceneIfThereIsRoom() throws {
        var learner = try Learner(Self.lab.replacing("modes:", with: "scene: shards\nmodes:"))
        #expect(learner.page().contains("shard-01"))
        learner.room = 9
        #expect(!learner.page().contains("shard-01"))
        #expect(learner.page().contains("Welcome."))
    }

    @Test func whatDoesNotFitBelowAReplyWaitsForEnter() throws {
        var learner = try Learner()
        learner.type("")
        learner.room = 4
        #expect(learner.type("") == "\nEnter to see the scene   :help\n")
        let scene = learner.type("")
        #expect(scene.contains("shard-01"))
        #expect(!scene.contains("Will a second tea fit?"))
        learner.type("2")
        #expect(learner.type("").contains("Will a second tea fit?"))
        #expect(learner.session.journal.lines.map(\.input) == [.runShown(1), .command("2")])
    }

    @Test func enterChecksOnceAllCardsAreDone() throws {
        var learner = try Learner()
        for _ in 0..<4 { learner.type("") }
        #expect(learner.type("").contains("This card is not done yet."))
        #expect(learner.type("db.items.insertOne({})").contains("Enter or :check"))
        learner.type("")
        #expect(learner.session.hasPassed(step: 1))
    }

    @Test(arguments: [
        ("print(${size})", "1", 1), ("db.items.insertOne(${size})", "1", 1), ("wait(${size})", "wait('8s')", 0),
    ])
    func enterDoesNotRepeatAFailedTry(run: String, typed: String, tries: Int) throws {
        let controls = """
            ```controls
            start: step
            settings:
              - { name: size, label: Size, choice: [{ value: 1, label: S }, { value: 8, label: L }], default: 8, solution: 1 }
            run: \(run)
            ```
            ```check
            """
        var learner = try Learner(Self.lab.replacing("```check", with: controls))
        learner.type(typed)
        for _ in 0..<8 { learner.type("") }
        #expect(learner.session.journal.lines.count(where: { $0.input == .runTry("size=8") }) == tries)
        #expect(learner.type("").contains(":try with other settings"))
    }

    @Test(arguments: [
        ("", "size=8 way=near"), (":try 1", "size=1"), ("size=8MB", "size=8"), (":try size=8 MB", "size=8"),
        ("1 2", "size=1 way=far"), (":try way=FAR", "way=far"), (":try 2", "size=2"), (":try other=1", "other=1"),
    ])
    func triesHaveShortForms(line: String, settings: String) throws {
        let controls = """
            ```controls
            settings:
              - { name: size, label: Size, choice: [{ value: 1, label: 1 MB }, { value: 8, label: 8 MB }], default: 8, solution: 1 }
              - { name: way, label: Way, choice: [{ value: near, label: Near }, { value: far, label: Far }], default: near, solution: far }
            run: print(${size}, "${way}")
            ```
            Add [tea]
            """
        var learner = try Learner(Self.lab.replacing("Add [tea]", with: controls))
        learner.type("")
        #expect(learner.pager.meaning(of: TypedLine(line), in: learner.session) == .input(.runTry(settings)))
    }
}
