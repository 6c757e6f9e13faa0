import Foundation
import LabEngine
import LabFormat
import LabScenes
import TestSupport
import Testing

@Suite("A demo plays the lesson")
struct DemoTests {
    private static let folder: URL = Checkout.root.appending(path: "labs")
    private static let files: [String] = (FileManager.default.subpaths(atPath: folder.path) ?? []).sorted().filter {
        $0.hasSuffix(".md") && !$0.contains(/^courses\/|enhancements\.md|\.test\.md/)
    }

    private static let lab: String = """
        ---
        title: Shelves
        ---
        ## Fill

        ```shell
        db.items.insertOne({ _id: 1 })
        ```

        Add another.

        ```check "Two items"
        db.items.countDocuments() == 2
        ```

        ```shell
        db.items.find()
        ```

        ```quiz
        ask: Which word?
        text: tea
        ```

        ```shell solution
        db.items.insertOne({ _id: 1 })
        db.items.insertOne({ _id: 2 })
        ```

        ```shell wrong "none"
        db.items.drop()
        ```

        ## Add

        ```check "Three items"
        db.items.countDocuments() == 3
        ```

        ```shell solution
        db.items.insertOne({ _id: 3 })
        ```
        """

    private func start(_ text: String = lab, path: String = "labs/sample/shelves.md", mode: Mode = .demo) throws
        -> Session
    {
        let lab = try #require(parseLab(text: text, path: path, files: LabFiles(besideFile: path)).lab)
        return try Session(lab, identity: SessionIdentity(lab: lab.id, learner: "learner-1"), mode: mode)
    }

    @Test("A bundled lab runs each card's commands and passes", arguments: sampled(every: 20, of: files))
    func bundled(file: String) throws {
        let url = Self.folder.appending(path: file)
        var session = try start(String(contentsOf: url, encoding: .utf8), path: url.path)
        var known = session.currentVerdicts
        for step in session.plan.steps {
            let demo = try #require(Demo(session))
            var lines: [Int] = []
            for _ in 0..<100 where session.stepNumber == step.number {
                guard let action = demo.next(in: session) else { break }
                if let start = action.start {
                    session = start
                    known = start.currentVerdicts
                }
                for input in action.inputs {
                    let before = session.state
                    let effects = session.handle(input)
                    if case .runShown(let line) = input, session.reply(toLine: line)?.hasFailed == false {
                        lines.append(line)
                    }
                    // Tasks that are only evaluated after a change must agree with a full check.
                    known = session.currentVerdicts(after: effects, from: before, known: known)
                    #expect(known.map(\.state) == session.currentVerdicts.map(\.state), "\(input)")
                }
            }
            #expect(lines == step.commands.map(\.number), "step \(step.number)")
        }
        #expect(session.isFinished)
    }

    @Test func onlyDemoModeHasOne() throws { #expect(Demo(try start(mode: .lab)) == nil) }

    @Test func theSolutionFollowsTheCards() throws {
        var session = try start()
        #expect(session.advance(5) == [":1", "db.items.insertOne({ _id: 2 })", ":2", ":answer 1 tea", ":check"])
    }

    @Test func aSolutionThatCannotFollowRestartsTheStep() throws {
        var session = try start(Self.lab.replacing("_id: 1", with: "_id: 2", maxReplacements: 1))
        #expect(session.advance(3) == [":1", ":restart", "db.items.insertOne({ _id: 1 })"])
    }

    @Test func aStepThatCannotFollowTheLessonStartsFromTheSolutions() throws {
        var session = try start(
            Self.lab.replacing(
                "db.items.find()", with: "db.items.deleteOne({ _id: 2 }); db.items.insertOne({ _id: 3 })"))
        session.advance(10)
        #expect(session.isFinished)
    }

    @Test(arguments: [(7, true), (8, false)])
    func aPredictionHasAResultOnlyIfItsExperimentRuns(id: Int, isSettled: Bool) throws {
        let blocks = """
            ```quiz points=0
            ask: What happens?
            predict: true
            when: 'db.items.countDocuments({ _id: \(id) }) == 1'
            text: nothing
            ```

            ```controls
            settings: [{ name: key, label: Key, choice: [{ value: "5" }, { value: "7" }] }]
            run: 'db.items.insertOne({ _id: ${key} })'
            ```
            """
        var session = try start(Self.lab.replacing("Add another.", with: blocks))
        for _ in 0..<10 where !session.hasPassed(step: 1) { session.advance(1) }
        #expect(session.hasPassed(step: 1))
        #expect(session.isAnswered(quiz: 1) == isSettled)
    }

    @Test func backRetracesEveryAction() throws {
        var session = try start()
        let journals = (0..<8).map { _ in
            defer { session.advance(1) }
            return session.journal
        }
        #expect(session.isFinished)
        for journal in journals.reversed() {
            session.perform(try Demo(session)?.back(in: session))
            #expect(session.journal == journal)
        }
        #expect(session.answers == [.open])
    }

    @Test func continuesAfterAMistakeAndASuggestion() throws {
        var session = try start()
        session.perform(Demo(session)?.play(session.typicalMistakes[0]))
        #expect(session.advance(0) == [":1", ":restart", "db.items.drop()", ":check"])
        #expect(session.advance(1) == [":1"])
        _ = session.handle(.answer(1, "tea"))
        _ = session.handle(.command("db.items.drop()"))
        #expect(session.advance(4) == [":1", ":answer 1 tea", "db.items.insertOne({ _id: 2 })", ":2", ":check"])
    }
}

extension Session {
    fileprivate mutating func perform(_ action: Demo.Action?) {
        guard let action else { return }
        self = action.start ?? self
        for input in action.kept + action.inputs { _ = handle(input) }
    }

    /// Presses Continue, and returns the journal's inputs.
    @discardableResult
    fileprivate mutating func advance(_ presses: Int) -> [String] {
        for _ in 0..<presses { perform(Demo(self)?.next(in: self)) }
        return journal.lines.map { $0.input.line() }
    }
}
